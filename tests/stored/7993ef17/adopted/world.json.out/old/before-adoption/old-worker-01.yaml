# Of a simulated cluster, made by tbx --sim: it opens no real one.
machine:
    type: worker
