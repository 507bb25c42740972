"""A figure for each topic."""

from labs.catalog.storage import settings
from labs.catalog.storage.invariants import SLOW_PERMILLE_MAX
from labs.engine.figures import Figure, Number, buttons, option, readout
from labs.engine.subjects import Subject

RACKS = buttons(
    "racks",
    "",
    option("Lose rack 1", "lose_rack", rack=1),
    option("Install new machines", "replace"),
)

FIGURES = (
    Figure(
        name="models",
        title="One data set in four stores",
        task="Run each query in each store, and see how much of the data it must read.",
        picture="data-models",
        alt="Six members as values, documents, columns or a graph, with the parts a query reads.",
        scenario="models",
        controls=(settings.QUERY.control(), settings.MODEL.control("store")),
        numbers=(
            readout("read", "Values read", "of 32", source="field", of="values_read"),
            readout("worst", "Most values for a query", drawn=True),
            readout("stores", "Stores to operate"),
        ),
        status="none",
    ),
    Figure(
        name="tiers",
        title="Storage classes and lifecycle rules",
        task="Move older photos to colder storage classes. How low can the bill go if at most "
        f"{SLOW_PERMILLE_MAX / 10:g} % of reads may wait hours?",
        picture="storage-classes",
        alt="A bucket's photos by age, on a shelf for each storage class, and the bill.",
        scenario="tiers",
        controls=(
            settings.INFREQUENT.control("infrequent"),
            settings.GLACIER.control("glacier"),
            settings.ARCHIVE.control("archive"),
        ),
        numbers=(
            Number(name="bill", label="Monthly bill", source="field", of="dollars", unit="$"),
            Number(
                name="slow",
                label="Reads that wait hours",
                source="field",
                of="slow_permille",
                unit="%",
                scale=0.1,
                decimals=1,
                most=SLOW_PERMILLE_MAX / 10,
            ),
        ),
        status="none",
    ),
    Figure(
        name="placement",
        title="Random placement and rack awareness",
        task="Lose a rack with all its disks. Does every block of the file survive?",
        alt="A file's 1,000 blocks under two placement policies, and which of them are lost.",
        scenario="placement",
        controls=(settings.RACKS_LOST.control("lost", kind="choice"),),
        numbers=(
            readout("random_lost", "Blocks lost, random", source="field", most=0),
            readout("aware_lost", "Blocks lost, rack-aware", source="field", most=0),
        ),
        status="none",
    ),
    Figure(
        name="racks",
        title="A file on three racks",
        task="Lose a rack with all its disks. How does the file get its replicas back?",
        alt="Nine data nodes in three racks hold numbered blocks, which a name node counts.",
        scenario="racks",
        controls=(RACKS, settings.BALANCER.control()),
        numbers=(
            readout(
                "short", "Under-replicated blocks", source="field", of="under_replicated", most=0
            ),
            readout("imbalance", "Imbalance in blocks", source="field"),
            readout("renewed", "Racks renewed safely", "of 3"),
        ),
        status="none",
    ),
)
SUBJECTS = (
    Subject(
        "racks",
        task="Each block of a file has three replicas. Lose a rack: how do they come back?",
    ),
)
