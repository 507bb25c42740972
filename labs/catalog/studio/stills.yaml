cold-starts:
  step: 2
  at_us: 6900003
  moves:
    - [2000001, "edit", {"change": {"boxes": [{"id": "people", "part": "people", "name": "Clients", "x": 0, "y": 0, "region": "washington", "zones": ["a"], "settings": {"load_percent": 50}}], "wires": [], "remove": []}}]
    - [4900002, "edit", {"change": {"boxes": [{"id": "people", "part": "people", "name": "Clients", "x": 0, "y": 0, "region": "washington", "zones": ["a"], "settings": {"load_percent": 250}}], "wires": [], "remove": []}}]
    - [4900003, "edit", {"change": {"boxes": [{"id": "people", "part": "people", "name": "Clients", "x": 0, "y": 0, "region": "washington", "zones": ["a"], "settings": {"load_percent": 1000}}], "wires": [], "remove": []}}]
