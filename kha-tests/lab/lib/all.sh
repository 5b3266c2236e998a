# shellcheck shell=bash
# All of the lab's functions, for its command and its tests.
for file in settings say machine kernel network cgroup service base tools check disk node vm delay extras image images kubernetes source conda fetch packages rpm distribution vendors redhat rust site cluster; do
    # shellcheck source=/dev/null
    . "$lab_home/lib/$file.sh"
done
