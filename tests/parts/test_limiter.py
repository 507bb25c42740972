"""Each rule against the bound that its source gives."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from labs.parts.rate_limits.limiter import (
    BUCKETS,
    CONCURRENCY,
    FIXED_WINDOW,
    LEAKY_BUCKET,
    NO,
    RULES,
    SLIDING_WINDOW,
    TOKEN_BUCKET,
    Count,
    Limit,
    admit,
    compute_most_passing,
    count_used,
    release,
)

pytestmark = pytest.mark.quick

MS, S = 1_000, 1_000_000
RATES = [rule for rule in RULES if rule != CONCURRENCY]


def passed(limit, times_us):
    """When the requests that came at these times passed."""
    count = Count()
    waits = [(at_us, admit(limit, count, at_us)) for at_us in times_us]
    return [at_us + wait_us for at_us, wait_us in waits if wait_us != NO]


def busiest(times_us, span_us):
    """The most of these times that lie within one span, wherever it begins."""
    return max((sum(t <= u < t + span_us for u in times_us) for t in times_us), default=0)


@pytest.mark.parametrize(
    ("rule", "expected"),
    [(FIXED_WINDOW, 20), (SLIDING_WINDOW, 10), (TOKEN_BUCKET, 12), (LEAKY_BUCKET, 3)],
)
def test_two_bursts_around_the_edge_of_a_window_pass_a_fixed_window_both(rule, expected):
    """Ten in each second; ten come 0.1 s before the edge, ten 0.1 s after it: in these 0.2 s a
    fixed window lets twice its limit through. A token bucket of ten gains two tokens meanwhile, and
    a leaky bucket lets one pass each 0.1 s.
    """
    limit = Limit(rule=rule, requests=10, burst=10)
    times = passed(limit, [900 * MS] * 10 + [1100 * MS] * 10)
    assert sum(900 * MS <= at_us <= 1100 * MS for at_us in times) == expected


@pytest.mark.parametrize("rule", RATES)
def test_in_a_long_overload_each_rule_lets_the_mean_rate_through(rule):
    """Five times too many requests for 100 s: 30 a second pass, and at most what a bucket holds."""
    limit = Limit(rule=rule, requests=30, burst=20)
    times = passed(limit, range(0, 100 * S, S // 150))
    assert 30 * 100 <= len(times) <= 30 * 100 + 20


@given(
    rule=st.sampled_from(RATES),
    requests=st.integers(1, 5),
    burst=st.integers(1, 8),
    gaps=st.lists(st.sampled_from([0, 1, 70, 333, 500, 999, 1000, 2500]), max_size=60),
    span_ms=st.integers(1, 4000),
)
def test_no_time_of_any_length_holds_more_than_the_bound(rule, requests, burst, gaps, span_ms):
    """RFC 2212 for the token bucket: burst + rate * t."""
    limit = Limit(rule=rule, requests=requests, burst=burst)
    times = [sum(gaps[:end]) * MS for end in range(len(gaps))]
    assert busiest(passed(limit, times), span_ms * MS) <= compute_most_passing(limit, span_ms * MS)


def test_a_leaky_bucket_accepts_what_a_token_bucket_does_and_lets_it_go_one_by_one():
    times = [0] * 7 + [250 * MS] * 3 + [2 * S]
    token, leaky = (Limit(rule=rule, requests=10, burst=5) for rule in BUCKETS)
    assert len(passed(token, times)) == len(passed(leaky, times)) == 8
    assert passed(leaky, [0] * 7) == [0, 100 * MS, 200 * MS, 300 * MS, 400 * MS]


def test_a_concurrency_limit_counts_what_is_under_way():
    limit, count = Limit(rule=CONCURRENCY, requests=2), Count()
    assert [admit(limit, count, 0) for _ in range(3)] == [0, 0, NO]
    assert admit(limit, count, 60 * S) == NO
    release(limit, count)
    assert admit(limit, count, 60 * S) == 0


@pytest.mark.parametrize("rule", RATES)
def test_a_count_is_empty_again_after_a_while(rule):
    limit, count = Limit(rule=rule, requests=4, burst=4), Count()
    assert [admit(limit, count, 0) != NO for _ in range(5)] == [True] * 4 + [False]
    assert count_used(limit, count, 1) == 4
    assert count_used(limit, count, S) == 0
