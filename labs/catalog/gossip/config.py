"""The configuration of every node: timeouts, sizes and the enabled rules."""

import msgspec

S = 1_000_000
ROUND_US = S
HELPERS = 2  # k of the SWIM paper: so many members are asked to probe a silent one


class Settings(msgspec.Struct, frozen=True):
    """Each field is the parameter of the same name."""

    nodes: int
    shown: str
    editing_ms: int
    latency_ms: int
    fan_out: int
    rounds: int
    compare_ms: int
    probes: bool
    suspect_ms: int
    anti_entropy: bool
    compare_versions: bool
    count_once: bool
    tag_additions: bool
    merge_changes: bool
    indirect_probes: bool
    suspect_first: bool
    refute: bool

    @property
    def ack_us(self) -> int:
        """A Ping and its Ack cross two links."""
        return 3 * self.latency_ms * 1000

    @property
    def probe_us(self) -> int:
        """The protocol period. After `ack_us`, a probe through a helper crosses four links."""
        return max(S, 8 * self.latency_ms * 1000)
