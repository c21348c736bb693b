"""Check the answers of the working tree, and list those that differ from a base commit.

    make diff                      # a sample, against the last commit
    make diff BASE=main            # against another
    make diff PLACES="iraq japan"  # all swept days of some polities
    make diff ALL=1                # all swept days

The status is 1 if an invariant is broken, and 2 if the run did not end. Run it again to resume.
"""

import sys

from sweep.run import main

sys.exit(main(__doc__))
