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

# A PDF of slides is drawn page by page, so its time grows with its length.
SLIDES_MAX = 300  # pages, with every step of a slide
SLIDES_MEGABYTES_MAX = 50  # of their pictures
SLIDES_TIME = (120, 300)  # in place of CPU_S_MAX and ELAPSED_S_MAX
