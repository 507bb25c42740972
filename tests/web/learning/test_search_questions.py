"""Questions as beginners type them, each with the pages that answer it."""

import pytest

from lessons.content import concepts
from lessons.course import addresses, outlines
from lessons.search import queries
from tests.course import address_of, put_course

pytestmark = pytest.mark.django_db
FIRST = 3  # results in which an answer has to be

# The page of a concept and the section that teaches it are equally right.
QUESTIONS = {
    # 8.0
    "what is a distributed system": ["distributed-system"],
    "what if the one server everything depends on breaks": ["single-point-of-failure"],
    "SPOF": ["single-point-of-failure"],
    "why is the website slower from australia": ["latency-distance", "cdn"],
    "one big server or many small ones": ["single-vs-distributed"],
    "how did websites work in the 90s": ["web-history"],
    # 8.1
    "what happens when i type a url and press enter": ["request-flow"],
    "why do i still see the old version of the page": ["cache-invalidation"],
    "cors error": ["cors"],
    "diffrence between tcp and udp": ["tcp", "udp"],
    "how does a chat get new messages without reloading": ["real-time-communication"],
    "how does the site remember that i'm logged in": ["web-sessions", "session-vs-token"],
    # 8.2
    "two people buy the last ticket": ["race-condition"],
    "threads waiting for each other forever": ["deadlock"],
    "netflix turns off servers on purpose": ["chaos-engineering"],
    "queue keeps growing faster than we can process": ["backpressure"],
    "server works for some users but not for others": ["partial-failure"],
    # 8.3
    "CAP": ["cap"],
    "i posted a comment but it disappeared after refresh": [
        "session-guarantees",
        "replication-async",
    ],
    "database gets too big for one machine": [
        "partitioning-overview",
        "sharding-horizontal-vertical",
    ],
    "should i use mongodb or postgres": ["sql-or-nosql", "nosql-families"],
    "why is my query slow": ["db-indexes", "query-optimisation"],
    "adding a server moves all the keys": ["consistent-hashing", "sharding-hash"],
    # 8.4
    "customer was charged twice": ["idempotency"],
    "kafka or rabbitmq": ["brokers"],
    "what to do with messages that keep failing": ["retry-dlq"],
    "undo an order when the payment fails": ["saga"],
    "events arrive in the wrong order": [
        "event-order-broken",
        "partition-ordering",
        "event-ordering",
    ],
    # 8.5
    "what happens when the leader dies": ["raft-election", "leader-election"],
    "how do servers agree on something": ["consensus"],
    "why do you need an odd number of servers": ["majority"],
    "two servers both think they are the leader": ["raft-partition", "split-brain"],
    "etcd zookeeper what for": ["consensus-uses"],
    "raft log gets too long": ["raft-compaction"],
    # 8.6
    "99.99% uptime how much downtime": ["high-availability"],
    "how often should i make backups": ["backup-types", "rto-rpo"],
    "circut braker": ["circuit-breaker"],
    "everyone retries at once and kills the server": ["retries"],
    "how long should i wait before giving up on a request": ["timeouts"],
    "how do i know if a server is dead": ["health-monitoring"],
    # 8.7
    "docker": ["containers"],
    "k8s": ["kubernetes"],
    "how does a load balancer choose a server": ["lb-strategies"],
    "add servers automatically when traffic goes up": ["elasticity"],
    "aws bill is too high": ["cloud-cost"],
    "function takes long on the first call": ["serverless"],
    # 8.8
    "how to store paswords": ["hashing"],
    "hacker sends thousands of requests to my site": ["ddos", "rate-limiting"],
    "what does the lock icon in the browser mean": ["tls-pki", "encryption"],
    "login with google": ["sso", "authentication"],
    "we got hacked what now": ["incident-response"],
    # 8.9
    "thundering herd": ["cache-stampede"],
    "why is my site slow when everyone comes at once": [
        "behaviour-under-load",
        "nonlinear-scaling",
        "bottleneck",
    ],
    "what does p99 mean": ["percentiles"],
    "cache is full what gets deleted": ["cache-eviction"],
    "how many users can my server handle": ["load-testing", "back-of-envelope"],
    # 8.10
    "system design interview how to start": ["design-blueprint"],
    "how many servers do i need for a million users": ["back-of-envelope"],
    "how to design whatsapp": ["/lessons/8.10/#messenger", "/lessons/8.10/#messenger-design"],
    "how much storage do i need for photos": ["back-of-envelope"],
}
# Symptoms in everyday words. The table of idioms was written with these at hand.
SYMPTOMS = {
    "our api keeps timing out": ["timeouts", "retries", "circuit-breaker"],
    "customer got billed two times": ["idempotency", "delivery-guarantees"],
    "the db is not responding": ["failover", "health-monitoring", "timeouts"],
    "i dropped a table by mistake": ["backup-types", "rto-rpo"],
    "queries take forever": ["db-indexes", "query-optimisation", "bottleneck"],
    "people keep getting signed out": ["web-sessions", "session-vs-token"],
    "how to stop password guessing": ["rate-limiting", "hashing", "authentication"],
    "our aws invoice is too high": ["cloud-cost"],
    "messages show up in the wrong order": [
        "partition-ordering",
        "event-order-broken",
        "event-ordering",
    ],
    "the consumer can't keep up": ["backpressure"],
    "we ran out of disk on the database server": [
        "sharding-horizontal-vertical",
        "partitioning-overview",
        "hot-cold-data",
    ],
    "pod keeps restarting": ["self-healing", "kubernetes", "health-monitoring", "containers"],
    "how do i roll back a bad deploy": ["high-availability", "kubernetes"],
    "the whole datacenter lost power": ["geo-redundancy", "regions-zones", "rto-rpo"],
    "two nodes think they are the primary": ["split-brain", "raft-partition"],
    "page shows yesterday's prices": ["cache-invalidation"],
    "somebody broke into our servers": ["incident-response"],
    "app falls over when lots of people log on": [
        "behaviour-under-load",
        "elasticity",
        "load-testing",
    ],
    "how to set up https": ["tls-pki"],
    "why doesn't adding machines make it quicker": ["nonlinear-scaling", "bottleneck"],
}
# Do not tune the search for these: they show how it does on questions that nobody foresaw.
UNSEEN = {
    "redis filled up and threw my keys away": ["cache-eviction"],
    "one tenant hogs all the workers": ["bulkhead", "rate-limiting"],
    "a user can open other people's invoices": ["authorisation", "attacks"],
    "where should uploaded videos live": ["object-storage"],
    "cron fires on every instance": ["distributed-lock"],
    "clocks disagree between hosts": ["hybrid-clock", "event-ordering", "lamport-clock"],
    "postgres says too many clients": ["connection-pooling"],
    "page 5000 of the list is really slow": ["batching-pagination"],
    "should we break up our monolith": ["microservices", "architecture-styles", "system-evolution"],
    "follow one request through all services": ["observability"],
    "a bad message blocks the queue": ["retry-dlq", "event-isolation"],
    "i committed a secret to git": ["api-security", "secure-lifecycle", "incident-response"],
    "two editors overwrite each other": [
        "last-write-wins",
        "data-versioning",
        "merge-crdt",
        "race-condition",
    ],
    "average looks fine but some customers wait": ["percentiles"],
    "push updates to the browser": ["real-time-communication"],
    "one shard is much busier than the rest": ["sharding-range", "alphabet-sharding"],
    "how many nodes can a cluster of five lose": ["majority"],
    "third party payment api is flaky": [
        "circuit-breaker",
        "retries",
        "timeouts",
        "graceful-degradation",
    ],
    "reads from the follower are behind": [
        "replication-async",
        "leader-follower",
        "session-guarantees",
    ],
    "recreate the environment from scratch": ["infrastructure-as-code"],
}


def pages(right):
    """The addresses that answer a question."""
    shapes = outlines.load_shapes()
    for one in right:
        if one.startswith("/lessons/") and "#" in one:
            yield addresses.locate_anchor(shapes, *one.removeprefix("/lessons/").split("/#"))
        elif one.startswith("/"):
            yield one
        else:
            yield f"/concepts/{one}/"
            concept = concepts.by_slug()[one]
            yield addresses.locate_anchor(shapes, concept.lesson, concept.section)


def answered(questions):
    missed = []
    for question, right in questions.items():
        first = [one.url for one in queries.search_entries(question).results[:FIRST]]
        if not set(first) & set(pages(right)):
            missed.append(f"{question}: {', '.join(first) or 'nothing'}")
    print(f"{len(missed)} of {len(questions)} miss:", *missed, sep="\n  ")
    return len(questions) - len(missed)


@pytest.mark.full
def test_questions_of_beginners_find_their_answer():
    put_course()
    assert answered(QUESTIONS) >= 55
    assert answered(SYMPTOMS) >= 15
    assert answered(UNSEEN) >= 8


@pytest.mark.full
def test_a_question_in_other_words_than_the_course_finds_its_concept():
    put_course()
    sharding = ["partitioning-overview", "sharding-horizontal-vertical"]
    for question, right in {
        "What happens when a server crashes": ["failover"],
        "how do i scale my database": sharding,
        "my machine went down": ["failover", "health-monitoring", "single-point-of-failure"],
        "scaling a db": sharding,
    }.items():
        first = [one.url for one in queries.search_entries(question).results[:FIRST]]
        assert set(first) & set(pages(right)), (question, first)


def test_authors_do_not_write_the_questions_of_this_test_beside_a_concept():
    phrases = {phrase.lower() for one in concepts.every() for phrase in one.search}
    assert not {question for question in QUESTIONS if len(question.split()) > 3} & phrases


@pytest.mark.full
def test_one_search_leads_to_everything_about_caching(client):
    put_course()
    html = client.get(queries.search_entries("caching").results[0].url).text
    assert "Review this topic" in html and "<lab-run" in html
    assert "<summary>You put Redis in front of a database" in html
    assert "Leave an old price in the cache" in html
    for slug in ("cache-invalidation", "cache-eviction", "cache-stampede"):
        concept = concepts.by_slug()[slug]
        assert f'href="{address_of(concept.lesson, concept.section).partition("#")[0]}' in html


@pytest.mark.full
def test_a_short_name_finds_its_concept_first():
    put_course()
    found = {
        word: queries.search_entries(word).results[0].url for word in ("CAP", "cap", "cap theorem")
    }
    assert set(found.values()) == {"/concepts/cap/"}
