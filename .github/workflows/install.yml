# Installs a cluster with one master on the runner itself, from the real sources of packages and
# images. Only a person starts it, and no release waits for it. See docs/development/lab.md.
name: Install

on: workflow_dispatch

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  one-master:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: npx vite build --config tools/build/vite.cli.config.ts
      - name: Remove what a new host would not have
        run: |
          sudo systemctl stop docker.socket docker containerd
          sudo apt-get purge -y docker-ce containerd.io kubectl
          sudo rm -rf /etc/containerd /etc/cni/net.d
          sudo iptables -P FORWARD ACCEPT
      - name: Name the host, and add a user with ssh and sudo
        run: |
          echo '127.0.1.1 master-1' | sudo tee -a /etc/hosts
          sudo hostnamectl set-hostname master-1
          sudo useradd --create-home ops
          echo 'ops ALL=(ALL) NOPASSWD: ALL' | sudo tee /etc/sudoers.d/ops
          install -d -m 700 ~/.ssh
          ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519
          sudo install -D -m 644 ~/.ssh/id_ed25519.pub ~ops/.ssh/authorized_keys
          sudo systemctl start ssh
      - name: Design the cluster, and export it
        run: |
          address=$(ip -json -4 address show dev eth0 | jq -r '.[0].addr_info[0].local')
          printf 'name,role,address\nmaster-1,master+etcd+worker,%s\n' "$address" >hosts.csv
          node dist-cli/quorate.js new --hosts hosts.csv -o one.topology.yaml \
            --set cluster.sshUser=ops --set checks.profile=learning
          node dist-cli/quorate.js edit one.topology.yaml --apply accept-loss
          node dist-cli/quorate.js export one.topology.yaml -o bundle --install-scripts
      - run: sh setup.sh --examples-are-right
        working-directory: bundle
      - name: Resolve a name in a pod
        run: |
          kubectl --kubeconfig bundle/kubeconfig run lookup --image busybox:1.37 --restart Never \
            --attach --pod-running-timeout 5m -- nslookup kubernetes.default.svc.cluster.local
      - name: Show why it failed
        if: failure()
        run: |
          sudo journalctl --no-pager -n 200 -u kubelet -u containerd
          sudo kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 20s get pods -A
