#!/bin/sh
# Declares that CoreDNS runs on different hosts and in different zones, and waits until it does.
# With --check, it changes nothing, and fails unless that is so.
# With --keep-rules, it relies on the installer's own rules, and only adds or moves a pod.
set -eu
kube() { ${KUBECTL:-kubectl} --request-timeout=30s -n kube-system "$@" </dev/null; }

# Different hosts are required, which one node alone also satisfies. Different zones are only preferred,
# because a requirement would leave nodes without the label without any pod.
# With matchLabelKeys, the new pods of a rollout avoid each other, and not the old pods.
same_pods='"labelSelector":{"matchLabels":{"k8s-app":"kube-dns"}},"matchLabelKeys":["pod-template-hash"]'
patch='{"spec":{
  "strategy":{"type":"RollingUpdate","rollingUpdate":{"maxUnavailable":0,"maxSurge":1}},
  "template":{"metadata":{"annotations":{"quorate/spread":"hosts-and-zones"}},"spec":{
    "topologySpreadConstraints":[
      {"topologyKey":"kubernetes.io/hostname","maxSkew":1,"whenUnsatisfiable":"DoNotSchedule","nodeTaintsPolicy":"Honor",'$same_pods'}],
    "affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[
      {"weight":100,"podAffinityTerm":{"topologyKey":"topology.kubernetes.io/zone",'$same_pods'}},
      {"weight":100,"podAffinityTerm":{"topologyKey":"topology.kubernetes.io/region",'$same_pods'}}]}}}}}}'

read_field() { kube get "$deployment" -o "jsonpath={$1}"; }
# Fails if the ready pods share a host, zone or region, although the nodes that can run them have two.
is_spread() {
    tolerated=$(read_field '.spec.template.spec.tolerations[*].key') &&
        serving=$(kube get endpointslices -l k8s-app=kube-dns -o 'jsonpath={.items[*].endpoints[?(@.conditions.ready==true)].nodeName}') &&
        nodes=$(kube get nodes -o 'jsonpath={range .items[*]}{.metadata.name},{.metadata.labels.topology\.kubernetes\.io/zone},{.metadata.labels.topology\.kubernetes\.io/region},{.spec.taints[*].key}{"\n"}{end}') ||
        return
    echo "$nodes" | awk -F, -v tolerated=" $tolerated " -v serving=" $serving " '
        {
            serves = index(serving, " " $1 " ") > 0
            if (serves && $2 == "") unlabelled = 1
            if (serves) list = list " " $1 ($2 == "" ? "" : " (" $2 ")")
            # A node that has just joined loses its "not-ready" taints within seconds.
            for (at = split($4, taints, " "); at > 0; at--)
                if (!serves && taints[at] !~ /not-ready/ && !index(tolerated, " " taints[at] " ")) next
            for (level = 1; level <= 3; level++) {
                if ($level != "" && !seen[level, $level]++) possible[level]++
                if (serves && ($level == "" || !taken[level, $level]++)) used[level]++
            }
        }
        END {
            print "CoreDNS runs on:" (list == "" ? " no node" : list)
            if (unlabelled) print "Nodes without a zone label may share a zone. That is not checked."
            for (level = 1; level <= 3; level++) if (list == "" || possible[level] > 1 && used[level] < 2) exit 1
        }'
}
# Waits up to three minutes. The endpoints follow the pods a moment later.
wait_for_rollout() {
    kube rollout status --request-timeout=0 --timeout=3m "$deployment" || { name_unready_pods >&2; exit 1; }
    sleep 3
}
name_unready_pods() {
    kube get pods -l k8s-app=kube-dns -o 'jsonpath={range .items[*]}{.metadata.name},{.spec.nodeName},{.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}' |
        awk -F, '$3 != "True" { print "The pod " $1 ($2 == "" ? " has no node." : " on the node " $2 " is not ready.") }'
    echo 'If its node is down, Kubernetes replaces the pod after about five minutes. Run this command again then.'
    echo 'Otherwise, this shows the cause: kubectl -n kube-system describe pods -l k8s-app=kube-dns'
}
# Adds a second pod, and replaces one pod at a time while the others answer. A restart would not help,
# because without matchLabelKeys, the new pods avoid the old ones instead of each other.
spread_by_own_rules() {
    wait_for_rollout
    for _ in 1 2 3 4; do
        ! is_spread || return 0
        replicas=$(read_field .spec.replicas)
        if [ "$replicas" -lt 2 ]; then
            kube scale --replicas 2 "$deployment"
        elif [ "$(read_field .status.readyReplicas)" = "$replicas" ]; then
            kube delete --request-timeout=0 --timeout=2m "$(kube get pods -l k8s-app=kube-dns -o name | head -n 1)"
        fi
        wait_for_rollout
    done
    is_spread
}

deployment=$(kube get deployments -l k8s-app=kube-dns -o name)
[ -n "$deployment" ] || { echo "kube-system has no Deployment with the label k8s-app=kube-dns." >&2; exit 1; }
case $* in
    '') ;;
    --check)
        declared=$(read_field .spec.template.metadata.annotations.quorate/spread)
        [ -n "$declared" ] || { echo "$deployment has no rule that spreads its pods."; exit 1; }
        is_spread
        exit
        ;;
    '--check --keep-rules') is_spread; exit ;;
    --keep-rules) spread_by_own_rules; exit ;;
    *) echo "usage: spread-dns.sh [--check] [--keep-rules]" >&2; exit 2 ;;
esac
replicas=$(read_field .spec.replicas)
[ "$replicas" -ge 2 ] || kube scale --replicas 2 "$deployment"
kube patch "$deployment" -p "$patch"
wait_for_rollout
# The scheduler moves no running pod, so new nodes and new labels need a restart.
for _ in 1 2 3; do
    ! is_spread || exit 0
    kube rollout restart "$deployment"
    wait_for_rollout
done
is_spread
