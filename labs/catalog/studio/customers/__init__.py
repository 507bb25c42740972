"""“What do the customers see?”: a prediction about a small shop that is dealt from a seed.

`topics` lists the changes and faults of each chapter. `cases` draws a shop for one of them, and
keeps it only if three runs (`outcomes`) end as a student would work out (`reasoning`). `shops`
builds its design, `descriptions` puts it into words, and `questions` offers all this to the lab.

Nothing here reads the chapters' briefs or our solutions, so remembering those does not help.
"""
