# Lets the calls that move, remove and flush files fail too.
answers:
  mv *: real mv "$@"
  rm *: real rm "$@"
  sync *:
