# The site on one host with containers. Secrets and names come from `.env` (copy .env.example); see docs/operating/containers.md.
#   docker compose up --build --detach
#   docker compose logs prepare        # the instructor's first login
#
# To restore a backup from this host:
#   docker compose --profile real stop
#   docker compose up --detach --wait postgres redis
#   docker compose run --rm --no-deps -T web sh -c 'cat > /tmp/in && python manage.py restore /tmp/in --replace' < site.academy
#   docker compose up --detach
# `--no-deps` skips `prepare`, which refuses a newer database, and `docker compose cp` would give the file to root.
# For a backup in the volume, run `python manage.py restore /data/backups/FILE --replace` in place of `sh`.
#
# To add the jails' database role to an existing volume, set JAIL_PASSWORD in `.env` and run:
#   docker compose up --detach --wait postgres
#   docker compose exec postgres psql -U academy -f /docker-entrypoint-initdb.d/1-roles.sql
#   docker compose up --detach --force-recreate
name: academy

x-site: &site
  image: academy
  pull_policy: never # `prepare` builds it
  restart: unless-stopped
  logging: &logging {driver: local} # it rotates, and Docker's default does not
  read_only: true
  tmpfs: [/tmp]
  volumes: ["site-data:/data"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  environment: &environment
    SECRET_KEY: ${SECRET_KEY:?set SECRET_KEY in .env to 50 or more random characters}
    DATABASE_URL: ${DATABASE_URL:-postgresql://academy:${POSTGRES_PASSWORD}@postgres:5432/academy}
    REDIS_URL: ${REDIS_URL:-redis://:${REDIS_PASSWORD}@redis:6379}
    REDIS_BROKER_URL: ${REDIS_BROKER_URL:-}
    REDIS_CHUNKS_URL: ${REDIS_CHUNKS_URL:-}
    ALLOWED_HOSTS: ${ALLOWED_HOSTS:-}
    CSRF_TRUSTED_ORIGINS: ${CSRF_TRUSTED_ORIGINS:-}
    HTTPS: ${HTTPS:-}
    HSTS_SECONDS: ${HSTS_SECONDS:-31536000}
    HSTS_INCLUDE_SUBDOMAINS: ${HSTS_INCLUDE_SUBDOMAINS:-0}
    HSTS_PRELOAD: ${HSTS_PRELOAD:-0}
    PUBLISHED_ADDRESS: ${ADDRESS:-127.0.0.1:8000} # as in `ports`; on loopback, one proxy is trusted
    TRUSTED_PROXY_COUNT: ${TRUSTED_PROXY_COUNT:-}
    FORWARDED_ALLOW_IPS: ${FORWARDED_ALLOW_IPS:-127.0.0.1}
    EMAIL_BACKEND: ${EMAIL_BACKEND:-django.core.mail.backends.dummy.EmailBackend}
    EMAIL_URL: ${EMAIL_URL:-}
    EMAIL_FROM: ${EMAIL_FROM:-}
    SITE_URL: ${SITE_URL:-}
    OIDC_ISSUER: ${OIDC_ISSUER:-}
    OIDC_CLIENT_ID: ${OIDC_CLIENT_ID:-}
    OIDC_CLIENT_SECRET: ${OIDC_CLIENT_SECRET:-}
    OIDC_DOMAINS: ${OIDC_DOMAINS:-}
    OIDC_NAME: ${OIDC_NAME:-}
    ALLOW_SIGNUP: ${ALLOW_SIGNUP:-}
    ALLOW_GUESTS: ${ALLOW_GUESTS:-}
    REQUIRE_SCHOOL_LOGIN: ${REQUIRE_SCHOOL_LOGIN:-}
    REQUIRE_STAFF_MFA: ${REQUIRE_STAFF_MFA:-}
    LTI_PRIVATE_HOSTS: ${LTI_PRIVATE_HOSTS:-}
    BACKUP_KEEP: ${BACKUP_KEEP:-}
    BACKUP_HOUR: ${BACKUP_HOUR:-}
    BACKUP_BY_WORKER: ${BACKUP_BY_WORKER:-}
    METRICS_TOKEN: ${METRICS_TOKEN:-}
    OTEL_EXPORTER_OTLP_ENDPOINT: ${OTEL_EXPORTER_OTLP_ENDPOINT:-}
    OTEL_EXPORTER_OTLP_HEADERS: ${OTEL_EXPORTER_OTLP_HEADERS:-}
    LIVE_SEATS: ${LIVE_SEATS:-0}
    REAL_LABS_FOR_GUESTS: ${REAL_LABS_FOR_GUESTS:-0}
    LOG_LEVEL: ${LOG_LEVEL:-INFO}
    DEBUG: ${DEBUG:-0}
  depends_on: &ready
    postgres: {condition: service_healthy}
    redis: {condition: service_healthy}
    prepare: {condition: service_completed_successfully}

x-jail-environment: &jail-environment # for the workers that hold jails: none of the site's secrets
  <<: *environment
  DATABASE_URL: ${JAIL_DATABASE_URL:-${DATABASE_URL:-postgresql://academy${JAIL_PASSWORD:+_jail}:${JAIL_PASSWORD:-${POSTGRES_PASSWORD}}@postgres:5432/academy}}
  SECRET_KEY: withheld
  OIDC_CLIENT_SECRET: withheld
  EMAIL_URL: ""
  METRICS_TOKEN: ""
  OTEL_EXPORTER_OTLP_ENDPOINT: ""
  OTEL_EXPORTER_OTLP_HEADERS: ""

services:
  prepare: # database and course as this version wants them; an upgrade backs up to the volume first
    <<: *site
    build: . # here only: parallel builds of one tag can fail with "already exists"
    command: [python, manage.py, prepare, --without-static, --first-login]
    restart: "no"
    env_file: .env # all of it, so that a misspelt name of the login policy is refused
    environment: {<<: *environment, ACADEMY_LOCAL: /data, ACADEMY_PYTHON: system} # as in the image
    depends_on:
      postgres: {condition: service_healthy}
      redis: {condition: service_healthy}

  web:
    <<: *site
    ports: ["${ADDRESS:-127.0.0.1:8000}:8000"]
    stop_grace_period: 330s # it stops as soon as its waiting answers are stored
    healthcheck: &health
      test: [CMD, python, -m, academy.operations.launch.readiness, web]
      interval: 30s
      timeout: 10s
      start_period: 30s

  acts: # the short periodic tasks, which must never wait behind a lab
    <<: *site
    command: [celery, --app, academy, worker, --hostname, acts@%h, --queues, acts, --concurrency, "2", --without-gossip, --without-mingle]
    stop_grace_period: 40s
    healthcheck:
      <<: *health
      test: [CMD, python, -m, academy.operations.launch.readiness, acts]

  worker: # computes live runs: more of these when players wait for admission
    <<: *site
    command: [celery, --app, academy, worker, --hostname, live@%h, --queues, live, --concurrency, "4", --without-gossip, --without-mingle]
    stop_grace_period: 40s
    healthcheck:
      <<: *health
      test: [CMD, python, -m, academy.operations.launch.readiness, live]

  grading: # verification and everything that has time
    <<: *site
    command: [celery, --app, academy, worker, --hostname, background@%h, --queues, "default,grading", --concurrency, "2", --without-gossip, --without-mingle]
    stop_grace_period: 40s
    healthcheck:
      <<: *health
      test: [CMD, python, -m, academy.operations.launch.readiness, background]

  sandbox: # runs student code, after its probes have passed; without namespaces this is profile B of docs/operating/sandbox.md
    <<: *site
    environment: *jail-environment
    volumes: [] # no backups within its reach
    init: true # collects the jails of a worker process that was killed
    cpu_shares: 256
    mem_limit: 4g
    pids_limit: 512
    command: [celery, --app, academy, worker, --hostname, sandbox@%h, --queues, sandbox, --concurrency, "2", --without-gossip, --without-mingle]
    stop_grace_period: 40s
    healthcheck:
      <<: *health
      test: [CMD, python, -m, academy.operations.launch.readiness, sandbox]

  real: # opt-in with `--profile real`; docs/operating/containers.md explains what this loosens
    <<: *site
    profiles: [real]
    environment: *jail-environment
    volumes: ["real-programs:/data"] # no backups within its reach
    init: true
    # systempaths: bubblewrap writes to /proc/sys to forbid further user namespaces in a jail
    security_opt: ["no-new-privileges:true", "seccomp=unconfined", "apparmor=unconfined", "systempaths=unconfined"]
    cpu_shares: 512
    mem_limit: 4g
    pids_limit: 1024
    command: [celery, --app, academy, worker, --hostname, real@%h, --queues, real, --concurrency, "2", --without-gossip, --without-mingle]
    stop_grace_period: 40s
    healthcheck:
      <<: *health
      test: [CMD, python, -m, academy.operations.launch.readiness, real]

  beat: # the clock of periodic tasks: exactly one
    <<: *site
    command: [celery, --app, academy, beat, --schedule, /tmp/beat-schedule, --pidfile=]

  postgres:
    image: postgres:17
    logging: *logging
    restart: unless-stopped
    environment:
      JAIL_PASSWORD: ${JAIL_PASSWORD:-}
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set POSTGRES_PASSWORD in .env}
    # its log names what went wrong without the statement and the row, which hold session keys and share keys
    command: [postgres, -c, log_min_error_statement=panic, -c, log_error_verbosity=terse]
    volumes:
      - postgres-data:/var/lib/postgresql/data
      - ./deploy/postgresql:/docker-entrypoint-initdb.d:ro,z # runs only on an empty volume
    shm_size: 128mb
    stop_signal: SIGINT
    stop_grace_period: 60s
    healthcheck:
      test: [CMD, pg_isready, --username, academy, --dbname, academy, --host, 127.0.0.1]
      interval: 2s
      timeout: 5s
      start_period: 60s

  redis: # to make room it gives up what has an expiry, such as runs and counters; queues have none. No work or mark is kept here
    image: redis:8-alpine
    logging: *logging
    restart: unless-stopped
    user: redis # the image leaves root only for a command that begins with redis-server
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    environment:
      REDISCLI_AUTH: ${REDIS_PASSWORD:?set REDIS_PASSWORD in .env}
    command: [sh, -c, "exec redis-server --requirepass \"$$REDISCLI_AUTH\" --maxmemory 512mb --maxmemory-policy volatile-lru --save '' --appendonly no"]
    healthcheck:
      test: [CMD, redis-cli, ping]
      interval: 2s
      timeout: 5s
      start_period: 10s

volumes:
  postgres-data:
  site-data:
  real-programs:
