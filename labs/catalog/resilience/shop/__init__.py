"""The shop's experiments, which are played in rounds."""
