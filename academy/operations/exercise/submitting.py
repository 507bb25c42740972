"""`exercise submit` sends a node to a site, with the client that every starter has."""

import argparse
import os

from requests.utils import DEFAULT_CA_BUNDLE_PATH

from labs.exercises import program_files, site_client


def run(options: argparse.Namespace) -> int:
    # Some Pythons come without certificates, and the package has those of `requests`.
    bundle = os.environ.get("REQUESTS_CA_BUNDLE") or os.environ.get("CURL_CA_BUNDLE")
    try:
        files = site_client.collect_files(options.file, options.source)
        program_files.read_all(files, main=options.file.name)  # a wrong file is not even sent
        url = site_client.choose_site(options.site)
        site = site_client.Site(
            url, options.new_token, certificates=bundle or DEFAULT_CA_BUNDLE_PATH
        )
        return site.await_verdict(site.hand_in(options.slug, options.to, files))
    except site_client.ClientError as error:
        site_client.say(str(error), aside=True)
        return error.status
