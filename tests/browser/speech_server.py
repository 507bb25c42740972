"""Stands in for Speech Dispatcher: it answers its protocol, SSIP, and keeps the text of each
utterance instead of speaking it.
"""

import html
import re
import socketserver
import threading
import time
from itertools import count

UTTERANCE_S = 0.1  # a client listens for the end of an utterance only once it has its id


class SpeechServer(socketserver.ThreadingUnixStreamServer):
    daemon_threads = True

    def __init__(self, path):
        super().__init__(str(path), Conversation)
        self.utterances = []
        self.last_spoken_s = 0
        self.ids = count(1)

    def record(self, markup):
        text = " ".join(html.unescape(re.sub(r"<[^>]*>", "", markup)).split())
        self.last_spoken_s = time.monotonic()
        if text:
            self.utterances.append(text)


class Conversation(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            command, _, argument = line.decode().strip().partition(" ")
            if command == "SPEAK":
                self.reply(230, "OK RECEIVING DATA")
                self.speak(b"".join(iter(self.rfile.readline, b".\r\n")).decode())
            elif command in ("CHAR", "KEY"):
                self.speak(html.escape(argument))
            elif command in ("HISTORY", "GET"):
                self.reply(245, 1, "OK")
            else:
                self.reply(200, "OK")

    def speak(self, markup):
        self.server.record(markup)
        utterance = next(self.server.ids)
        self.reply(225, utterance, "OK MESSAGE QUEUED")
        # Reading a whole page goes on only when an utterance has ended.
        threading.Timer(UTTERANCE_S, self.reply, (702, utterance, 1, "END")).start()

    def reply(self, code, *lines):
        text = "".join(f"{code}-{line}\r\n" for line in lines[:-1]) + f"{code} {lines[-1]}\r\n"
        if not self.wfile.closed:
            self.wfile.write(text.encode())
