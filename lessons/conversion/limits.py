"""The limits of a conversion. A web process and its child together must fit into the memory of
the pod in `deploy/kubernetes/web.yaml`.
"""

MEGABYTE = 1024 * 1024

FILE_MEGABYTES_MAX = 20
MEMORY_MEGABYTES_MAX = 640  # of address space
RESULT_MEGABYTES_MAX = 80  # which the web process then holds
CPU_S_MAX = 30
ELAPSED_S_MAX = 60  # on a busy machine, this ends a conversion before it has had its CPU time
RUNNING_MAX = 1  # in each web process
WAITING_MAX = 6  # each of them holds its file and a thread
WAIT_S_MAX = 60
