# Hosts, pools and logins are those of your inventory. So are the version and the
# networks, as far as kha init named their variables. All else is an example.
