#!/bin/sh
# Stands in for the program gluster, with a pool of two machines. Its state is in files beside it:
#   volumes/NAME/{status,bricks,options/KEY}   the volumes
#   away                                       if it exists, glusterd does not answer
#   hold                                       if it exists, a creation waits until it is gone
#   missing                                    if it exists, the other machine has no folder for the volumes
#   fail                                       the reason why no volume can be started, if it exists
state=$(dirname "$0")

while :; do
  case $1 in
    --*) shift ;;
    *) break ;;
  esac
done

answer() { # RESULT REASON CONTENT
  printf '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n<cliOutput><opRet>%s</opRet>' "$1"
  printf '<opErrno>0</opErrno><opErrstr>%s</opErrstr>%s</cliOutput>\n' "$2" "$3"
  exit 0
}

peer() { # ID HOST
  printf '<peer><uuid>%s</uuid><hostname>%s</hostname><connected>1</connected></peer>' "$1" "$2"
}

volume() { # FOLDER
  printf '<volume><name>%s</name><status>%s</status><bricks>' "${1##*/}" "$(cat "$1/status")"
  while read -r brick; do
    case $brick in
      192.0.2.2:*) id=id-2 ;;
      *) id=id-1 ;;
    esac
    printf '<brick><name>%s</name><hostUuid>%s</hostUuid></brick>' "$brick" "$id"
  done <"$1/bricks"
  printf '</bricks><options>'
  for option in "$1"/options/*; do
    [ -f "$option" ] && printf '<option><name>%s</name><value>%s</value></option>' "${option##*/}" "$(cat "$option")"
  done
  printf '</options></volume>'
}

if [ -e "$state/away" ]; then
  echo 'Connection failed. Please check if gluster daemon is operational.'
  exit 1
fi
folder=$state/volumes/$3
case "$1 $2" in
  'pool list') answer 0 '' "<peerStatus>$(peer id-2 192.0.2.2)$(peer id-1 localhost)</peerStatus>" ;;
  'volume info')
    answer 0 '' "<volInfo><volumes>$(for each in "$state"/volumes/*; do [ -d "$each" ] && volume "$each"; done)</volumes></volInfo>"
    ;;
  'volume create')
    while [ -e "$state/hold" ]; do sleep 0.1; done
    [ -e "$state/missing" ] && answer -1 "Staging failed on 192.0.2.2. Reason : No such file or directory" ''
    new=$state/new.$$
    mkdir -p "$new/options"
    echo 0 >"$new/status"
    for word; do
      case $word in
        *:/*) echo "$word" ;;
      esac
    done >"$new/bricks"
    mv "$new" "$folder"
    ;;
  'volume set')
    shift 3
    while [ $# -gt 1 ]; do
      [ "$1" = no.such ] && answer -1 "option : $1 does not exist" ''
      printf '%s' "$2" >"$folder/options/$1"
      shift 2
    done
    ;;
  'volume start')
    [ -e "$state/fail" ] && answer -1 "$(cat "$state/fail")" ''
    echo 1 >"$folder/status"
    ;;
  'volume delete') rm -r "$folder" ;;
  *) answer -1 "unexpected: $*" '' ;;
esac
answer 0 '' ''
