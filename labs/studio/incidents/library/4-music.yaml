title: The music service
summary: Everything has become slow, and some listeners are turned away.
names: [albums, playlists, radio]
service:
  request: {name: $x, work_ms: 20, data_ms: 70}
  boxes:
    - {id: $x, part: service, settings: {machines: 1, size: small}}
    - {id: $x-db, part: database}
  wires:
    - {source: gateway, target: $x, settings: {carries: $x}}
    - {source: $x, target: $x-db}
settings: [{of: $a-db, name: size, value: small}, {of: $b-db, name: size, value: large}, {of: $c-db, name: size, value: large}]
trigger: {text: The $b team gave a partner access to the API., what: flood, amount: 3}
lookalikes:
  - {text: The $a team gave a partner access to the API., what: slow, of: $a, amount: 1}
  - {text: The $c team gave a partner access to the API., what: slow, of: $c, amount: 1}
decoys:
  - {text: A new version of $a was deployed., what: slow, of: $a, reversible: true}
  - {text: A new version of $b was deployed., what: slow, of: $b, reversible: true}
  - {text: A new version of $c was deployed., what: slow, of: $c, reversible: true}
amplifier: {of: gateway, name: requests, value: 2}
fix: [{of: gateway, name: requests, value: 2}]
debrief:
  text: >-
    The clients of the $b team's partner sent three times as many requests as all other users
    together, and the limit per user was too high to stop them. The smallest database, $a-db, was
    the first to be overloaded.
  lesson: 8.8/page/rate-limiting
  report: Spotify, 2013, where the company's own clients overloaded a service
  url: https://engineering.atspotify.com/2013/06/incident-management-at-spotify/
