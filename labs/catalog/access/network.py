"""The connections that the security groups allow or block, and the invoice service's scopes.

Rules are stateful: one applies to whoever opens the connection, and the response always passes.
Sets of names are strings with spaces between the names, because a setting is a single value.
"""

INTERNET = "internet"
CONNECTIONS = {
    "internet-gateway": "Internet → gateway",
    "gateway-orders": "Gateway → orders",
    "gateway-invoices": "Gateway → invoices",
    "orders-invoices": "Orders → invoices",
    "orders-database": "Orders → database",
    "orders-proxy": "Orders → egress proxy",
    "invoices-orders": "Invoices → orders",
    "invoices-database": "Invoices → database",
    "invoices-proxy": "Invoices → egress proxy",
}
# What each value of the setting `network` blocks.
BLOCKED = {
    "flat": "",
    "segmented": "invoices-database orders-invoices",
    "egress": "invoices-database orders-invoices invoices-proxy",
}

SCOPES = ("orders:read", "orders:list", "customers:read")
# What each value of the parameter `scopes` grants.
GRANTED = {"narrow": "orders:read", "wide": " ".join(SCOPES)}
# The order service's endpoints that return everybody's addresses, and the scope that each needs.
BULK = {"/orders": "orders:list", "/customers": "customers:read"}
