# plan: record the images that come next, and remove those that an interrupted run has left
# shellcheck disable=SC2034 # for images-common.sh
runtime=$1
shift
discard
expect "$@"
