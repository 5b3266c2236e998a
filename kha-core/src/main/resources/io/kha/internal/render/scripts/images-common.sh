# For scripts that bring images to $runtime. A runtime calls a layer whole before it is on the disk, so images are noted until it is.
# shellcheck disable=SC2154
arriving=/var/lib/kha/images-arriving # lines of a name and the digest that it had before, if any
in_containerd() { ctr -n k8s.io "$@"; }

# listed: prints the name and the digest of each image.
listed() {
  if [ "$runtime" = docker ]; then
    docker images --no-trunc --format '{{.Repository}}:{{.Tag}} {{.ID}}'
  else
    in_containerd images ls | awk 'NR > 1 { print $1, $3 }'
  fi
}

# spelled NAME..: prints the names as the runtime lists them.
spelled() {
  local name
  for name; do
    [[ $name = */* ]] || name=library/$name
    case ${name%%/*} in *[.:]* | localhost) ;; *) name=docker.io/$name ;; esac
    [ "$runtime" != docker ] || { name=${name#docker.io/library/} && name=${name#docker.io/}; }
    echo "$name"
  done
}

# discard: removes the images that came while the note was there, with all that would keep their layers. One that runs, or that has another
# tag, stays: its layers would stay anyway, and it may not be had again.
discard() {
  [ -f $arriving ] || return 0
  local now names name tasks running
  now=$(listed)
  if [ "$runtime" = docker ]; then
    running=$(docker ps --no-trunc --format '{{.Image}}')
  else
    tasks=$(in_containerd tasks ls -q)
    running=$(in_containerd containers ls | awk -v tasks=" ${tasks//$'\n'/ } " 'index(tasks, " " $1 " ") { print $2 }')
  fi
  # containerd also names an image by its digests. These go first: only the noted name leads to them.
  names=$(awk -v note=$arriving -v running=" ${running//$'\n'/ } " 'FILENAME == note { was[$1] = $2; next }
    { digest[$1] = $2 }
    index(running, " " $1 " ") || index(running, " " $2 " ") { stays[$2] = 1 }
    $1 in was && was[$1] != $2 { came[$2] = 1; next }
    $1 in was || $1 !~ /^sha256:|@/ { stays[$2] = 1 }
    END { for (each in digest) if (digest[each] in came && !(digest[each] in stays)) print (each in was), each }' $arriving - <<<"$now" |
    sort | cut -d ' ' -f 2)
  if [ "$runtime" = docker ]; then
    xargs -r docker rmi --force <<<"$names"
    return
  fi
  for name in $names; do
    in_containerd containers ls -q "image==\"$name\"" | xargs -r ctr -n k8s.io containers rm
  done
  # A pull or an import that did not end holds its layers for a day.
  in_containerd leases ls -q 'labels."containerd.io/gc.expire"' | xargs -r ctr -n k8s.io leases rm --sync
  xargs -r ctr -n k8s.io images rm --sync <<<"$names"
}

# expect NAME..: notes images before they come.
expect() {
  local now name
  now=$(listed)
  now=$(for name in $(spelled "$@"); do awk -v name="$name" '$1 == name { digest = " " $2 } END { print name digest }' <<<"$now"; done)
  : >/run/kha-images-arriving # tells a plan that the host has not booted since
  replace $arriving <<<"$now"
}

# arrived: writes the images to the disk, and removes the note.
arrived() {
  local root each
  if [ "$runtime" = docker ]; then
    root=$(docker info --format '{{.DockerRootDir}}')
  else
    root=$(containerd config dump | sed -n "s/^root *= *[\"']\(.*\)[\"'].*/\1/p")
  fi
  # Layers may have a file system of their own, and Docker may keep them in containerd's folder.
  for each in "$root" "$root"/{io.containerd.snapshotter.*,overlay2} /var/lib/containerd; do [ ! -d "$each" ] || sync -f "$each/"; done
  rm -f $arriving /run/kha-images-arriving
  sync -f "${arriving%/*}"
}
