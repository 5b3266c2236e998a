cluster: {masters: [m1, m2, m4]}
done:
  - {on: m1, cluster: {masters: [m1, m2, m3]}}
  - {on: m2, cluster: {masters: [m1, m2, m3]}}
on: m4
expect:
  refused: {where: m4, what: "keepalived on m1 still lists 10.0.0.3", remedy: "in .leaving(..)"}
