"""Hosts in network namespaces, joined by a switch that has no link to anything else."""

import ctypes
import os
import secrets
import signal
import subprocess
from contextlib import contextmanager, suppress
from pathlib import Path

from academy.operations.launch.processes import Program
from academy.operations.testing.debian_packages import find_system_program
from academy.runtime.paths import ROOT

SUBNET = "192.0.2.0/24"  # reserved for documentation
SWITCH = "switch"


def run_ip(*arguments):
    command = [find_system_program("ip"), *arguments]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def join_namespace(file):
    if ctypes.CDLL(None, use_errno=True).setns(file.fileno(), 0):
        raise OSError(ctypes.get_errno(), "setns")


class Network:
    def __init__(self, hosts, children, logs, cleanup):
        self.children, self.logs = children, logs
        self.addresses = {host: f"192.0.2.{n}" for n, host in enumerate(hosts, start=1)}
        prefix = f"academy-test-{secrets.token_hex(4)}"
        self.namespaces = {host: f"{prefix}-{host}" for host in (SWITCH, *hosts)}
        for host, namespace in self.namespaces.items():
            run_ip("netns", "add", namespace)
            cleanup.callback(run_ip, "netns", "delete", namespace)
            cleanup.callback(self.kill, host)
        self.configure(SWITCH, "link add name ports up type bridge")
        for host, address in self.addresses.items():
            cable = f"type veth peer name eth0 netns {self.namespaces[host]}"
            self.configure(SWITCH, f"link add name {host} master ports up {cable}")
            self.configure(host, f"address add {address}/24 dev eth0")
            self.configure(host, "link set eth0 up")
            self.configure(host, "link set lo up")

    def configure(self, host, command):
        run_ip("-netns", self.namespaces[host], *command.split())

    def wrap(self, host, command):
        return [
            find_system_program("ip"),
            "netns",
            "exec",
            self.namespaces[host],
            *map(str, command),
        ]

    def run(self, host, command, environment):
        code, output = self.children.run(self.wrap(host, command), environment, ROOT)
        assert code == 0, output

    def start(self, host, name, command, environment):
        log, wrapped = self.logs / f"{host}-{name}.log", self.wrap(host, command)
        self.children.start(
            Program(name=name, command=wrapped, environment=environment, log=log, directory=ROOT)
        )

    def find_host(self, address):
        return next(host for host, own in self.addresses.items() if own == address)

    def cut_power(self, address):
        """The link goes first, so that nobody hears of the end of the processes."""
        host = self.find_host(address)
        self.configure(SWITCH, f"link set {host} down")
        self.kill(host)

    def kill(self, host):
        for pid in run_ip("netns", "pids", self.namespaces[host]).split():
            with suppress(ProcessLookupError):
                os.kill(int(pid), signal.SIGKILL)

    @contextmanager
    def visit(self, host):
        """The sockets that this thread opens in the block belong to that host."""
        there = Path("/run/netns", self.namespaces[host])
        with Path("/proc/thread-self/ns/net").open() as home, there.open() as other:
            join_namespace(other)
            try:
                yield
            finally:
                join_namespace(home)
