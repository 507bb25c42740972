-- Creates the site's database and its two roles, as far as they are missing. Run it with psql 15
-- or newer, as a superuser or as a role with CREATEROLE and CREATEDB.
-- `manage.py prepare` then grants the jails' role its rights.
\set ON_ERROR_STOP on
\set jail_password ''
\getenv site_password POSTGRES_PASSWORD
\getenv jail_password JAIL_PASSWORD

SELECT format('CREATE ROLE academy LOGIN CREATEDB PASSWORD %L', :'site_password')
WHERE to_regrole('academy') IS NULL \gexec

-- Only a member of a role may give it a database.
SELECT 'GRANT academy TO CURRENT_USER'
WHERE NOT pg_has_role('academy', 'USAGE') \gexec

SELECT 'CREATE DATABASE academy OWNER academy'
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'academy') \gexec

-- The site's role is a member of it, so that a restore can end its connections.
SELECT format('CREATE ROLE academy_jail LOGIN PASSWORD %L ROLE academy', :'jail_password')
WHERE to_regrole('academy_jail') IS NULL AND :'jail_password' <> '' \gexec

SELECT 'GRANT CONNECT ON DATABASE academy TO academy_jail'
WHERE to_regrole('academy_jail') IS NOT NULL \gexec
