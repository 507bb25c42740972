"""A snapshot as Prometheus reads it."""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import accumulate

from prometheus_client.core import GaugeMetricFamily, HistogramMetricFamily, Metric
from prometheus_client.exposition import choose_encoder
from prometheus_client.utils import INF, floatToGoString

from academy.backups import status as backups
from academy.monitoring.snapshots import GAUGES, HISTOGRAMS, Snapshot
from labs.live.telemetry import BUCKETS_SECONDS


@dataclass(frozen=True, slots=True)
class SiteCollector:
    snapshot: Snapshot

    def collect(self) -> Iterator[Metric]:
        for name, value in self.snapshot.gauges.items():
            yield GaugeMetricFamily(f"academy_{name}", GAUGES[name], value)
        for name, reading in backups.read_gauges().items():
            yield GaugeMetricFamily(f"academy_{name}", backups.GAUGES[name], reading)
        queues = GaugeMetricFamily(
            "academy_queue_length", "Work that waits for a worker.", labels=["queue"]
        )
        for queue, length in self.snapshot.queues.items():
            queues.add_metric([queue], length)
        yield queues
        bounds = [floatToGoString(bound) for bound in (*BUCKETS_SECONDS, INF)]
        for name, histogram in self.snapshot.histograms.items():
            buckets = list(zip(bounds, accumulate(histogram.counts), strict=True))
            yield HistogramMetricFamily(
                f"academy_{name}_seconds", HISTOGRAMS[name], buckets, histogram.seconds
            )


def exposition(snapshot: Snapshot, accept: str) -> tuple[bytes, str]:
    """The text and its content type, in the format that the header `Accept` asks for."""
    encode, content_type = choose_encoder(accept)
    return encode(SiteCollector(snapshot)), content_type
