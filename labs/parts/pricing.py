"""What a component costs: by time, by request, and by byte that goes out to people.

Prices are those that one provider publishes for its first units; discounts for large customers are
left out. A server has the price of northern Virginia in every region. Sources:

- server: Amazon EC2, m7g.large with Linux, on demand, us-east-1, June 2026;
- balancer: Elastic Load Balancing, one application load balancer without its capacity units;
- bytes and requests at the edge: Amazon CloudFront, first 10 TB of a month, by continent, and
  HTTPS requests at the price of North America;
- bytes that leave a region: Amazon EC2, first 10 TB of a month;
- gateway: our own sum, a balancer and two servers;
- database: a server, and Amazon RDS storage (gp3), us-east-1, June 2026;
- object store: Amazon S3 Standard, us-east-1: storage, GET and PUT requests;
- queue: Amazon SQS, standard queue, three requests for a job (send, receive, delete);
- names: Amazon Route 53, standard queries;
- functions: AWS Lambda on Arm, us-east-1: each request, and each second in which a function starts
  or works. It has 1,769 MB of memory, with which it gets one processor.

In December 2026 the bytes at the edge agreed with an undated copy of
aws.amazon.com/cloudfront/pricing, and a request at the edge with an extract of Amazon's price list
of December 2019. The other prices agreed with pages that quote the lists. None was read from a
current list itself, so compare them before you rely on them.

Integers only: a price by time is in millionths of a dollar, one by request in billionths, and one
by byte in trillionths. A dollar for a gigabyte is a thousand trillionths for a byte.
"""

import msgspec

MONTH_HOURS = 730
MONTH_S = MONTH_HOURS * 3600


class Price(msgspec.Struct, frozen=True, kw_only=True):
    hour_microdollars: int = 0
    request_nanodollars: int = 0
    byte_picodollars: int = 0
    write_nanodollars: int = 0  # on top of the price of a request
    stored_byte_picodollars: int = 0  # for a month


SERVER = Price(hour_microdollars=81_600, byte_picodollars=90)
BALANCER = Price(hour_microdollars=22_500, byte_picodollars=90)
SERVER_CORES = 2
GATEWAY_MACHINES = 2
GATEWAY = Price(hour_microdollars=22_500 + GATEWAY_MACHINES * 81_600, byte_picodollars=90)
DATABASE = Price(hour_microdollars=81_600, stored_byte_picodollars=115)
OBJECT_STORE = Price(
    request_nanodollars=400,
    write_nanodollars=4_600,
    byte_picodollars=90,
    stored_byte_picodollars=23,
)
QUEUE = Price(request_nanodollars=3 * 400)
NAME_SERVER = Price(request_nanodollars=400)
FUNCTION = Price(request_nanodollars=200)
FUNCTION_SECOND_NANODOLLARS = 23_587  # 1.769 GB at 13,333.4 for a GB and second
EDGE_BYTE_PICODOLLARS = {"na": 85, "eu": 85, "ap": 114, "sa": 110, "af": 110}
CONTINENTS = {
    "dallas": "na", "toronto": "na", "washington": "na", "frankfurt": "eu", "london": "eu",
    "madrid": "eu", "osaka": "ap", "sydney": "ap", "tokyo": "ap", "sao-paulo": "sa",
    "johannesburg": "af",
}  # fmt: skip


def get_edge_price(country: str) -> Price:
    """Return the price of a CDN location, which is billed only by use."""
    return Price(request_nanodollars=1_000, byte_picodollars=EDGE_BYTE_PICODOLLARS[country])


def estimate_month_dollars(price: Price, requests: int, size_bytes: int, span_us: int) -> int:
    """Extrapolate the cost of a span with these requests and bytes to a month. `span_us` must be
    positive.
    """
    used_picodollars = requests * price.request_nanodollars * 1000
    used_picodollars += size_bytes * price.byte_picodollars
    by_use = used_picodollars * MONTH_S * 1_000_000 // span_us // 10**12
    return MONTH_HOURS * price.hour_microdollars // 1_000_000 + by_use


def estimate_running_dollars(price: Price, count: int) -> int:
    """Return the monthly cost of components that are billed only by time."""
    return MONTH_HOURS * price.hour_microdollars * count // 1_000_000


def estimate_functions_dollars(requests: int, work_us: int, span_us: int) -> int:
    """Extrapolate the cost of serverless functions from a span to a month."""
    nanodollars = requests * FUNCTION.request_nanodollars
    nanodollars += work_us * FUNCTION_SECOND_NANODOLLARS // 1_000_000
    return nanodollars * MONTH_S * 1_000_000 // span_us // 10**9
