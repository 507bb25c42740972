"""Reads people's files in a process of their own, under one limit on time and memory.

A small document, question bank, picture or workbook can cost gigabytes and minutes. The readers
avoid the known causes, and this package makes sure that any other costs only a refusal.

    picture = process.run(pictures.encoded, data)

`process` starts the program `child`, waits for it and enforces the `limits`. A reader says how far
it is with `progress.report`. The child imports only the reader's module, so such a module should
not import Django's models, which take longer to load than a usual file takes to read.
"""
