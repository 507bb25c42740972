"""A bakery whose ovens take a second for each order: a lab made of parts."""

from labs.catalog.bakery.lab import LAB as LAB
