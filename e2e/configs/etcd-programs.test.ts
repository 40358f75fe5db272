import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { etcdInstallScript } from '../../src/bundle/etcd/programs.ts';
import { topology, type TopologyBuilder } from '../../src/testing/topology-builder.ts';
import { unpackBundle } from './bundles.ts';
import { describeWith, inNetns } from './tools.ts';

/** A mirror with two releases, whose programs print their name and version. */
const mirror = `
rm -f /usr/local/bin/etcd*
arch=$(uname -m | sed "s/x86_64/amd64/; s/aarch64/arm64/")
for version in 3.5.21 3.6.14; do
  name=etcd-v$version-linux-$arch
  mkdir -p "/run/www/v$version/$name" && cd "/run/www/v$version"
  for program in etcd etcdctl etcdutl; do
    printf '#!/bin/sh\\necho "%s version: %s"\\n' $program $version >"$name/$program"
  done
  tar -czf "$name.tar.gz" "$name" && sha256sum "$name.tar.gz" >SHA256SUMS
done
${process.execPath} -e "require('http').createServer(({ url }, answer) => require('fs').readFile('/run/www' + url,
  (error, data) => answer.writeHead(error ? 404 : 200).end(data))).listen(8080, '127.0.0.2')" &
until ss -Hltn | grep -q 8080; do sleep 0.1; done
versions() { for program in /usr/local/bin/etcd*; do [ ! -e "$program" ] || "$program"; done | xargs; }
`;

async function onHost(design: TopologyBuilder, name: string, script: string): Promise<string[]> {
  const unpacked = unpackBundle(design.cluster({ etcdSource: 'http://127.0.0.2:8080' }).build());
  try {
    const at = unpacked.hosts.find((host) => host.name === name);
    if (at === undefined) throw new Error(`no host ${name}`);
    const overlay = unpacked.root(at);
    mkdirSync(path.join(overlay, 'etc/kubernetes/manifests'), { recursive: true });
    const { stdout } = await inNetns(`exec 2>&1; ${mirror}${script}`, { overlay });
    return stdout.split('\n').filter((line) => line !== '' && !line.includes(': installed '));
  } finally {
    unpacked.remove();
  }
}

const external = () => topology().controlPlanes(1).externalEtcd(1);

describeWith(['namespaces', 'curl'], 'the programs of an external etcd', () => {
  it('come from the mirror, and only an upgrade replaces them', async () => {
    const lines = await onHost(
      external(),
      'etcd-1',
      `${etcdInstallScript} 3.5.21; versions
rm /usr/local/bin/etcdutl; ${etcdInstallScript} --missing; versions
${etcdInstallScript}; versions`,
    );
    expect(lines).toEqual([
      'etcd version: 3.5.21 etcdctl version: 3.5.21 etcdutl version: 3.5.21',
      'etcd version: 3.5.21 etcdctl version: 3.5.21 etcdutl version: 3.6.14',
      'etcd version: 3.6.14 etcdctl version: 3.6.14 etcdutl version: 3.6.14',
    ]);
  });

  it.each([
    ['is damaged', 'echo >>"$name.tar.gz"', 'does not have the checksum'],
    ['has no checksum', ': >SHA256SUMS', 'does not have the checksum'],
    ['is missing', 'rm "$name.tar.gz"', 'enter an etcd source'],
  ])('are not installed if the archive %s', async (_case, damage, said) => {
    const lines = await onHost(
      external(),
      'etcd-1',
      `${damage}; ${etcdInstallScript}; echo "status $? $(versions)"`,
    );
    expect(lines.slice(-2)).toEqual([expect.stringContaining(said), 'status 1 ']);
  });
});

/** Starts containerd with an image that has one program. */
const imageWith = (program: string): string => `
mkdir -p /run/image/root/usr/local/bin && cd /run/image
printf '#!/bin/sh\\necho "${program} version: 3.5.21 of the image"\\n' >root/usr/local/bin/${program}
tar -C root -cf layer.tar usr
echo '{"architecture":"'$arch'","os":"linux","rootfs":{"type":"layers","diff_ids":["sha256:'$(sha256sum <layer.tar | cut -d' ' -f1)'"]}}' >config.json
echo '[{"Config":"config.json","RepoTags":["registry.example.com:5000/etcd:3.5.21-0"],"Layers":["layer.tar"]}]' >manifest.json
tar -cf image.tar manifest.json config.json layer.tar
printf 'version = 2\\ndisabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt"]\\n' >config.toml
containerd --config config.toml --root /run/root >/dev/null 2>&1 &
until ctr version >/dev/null 2>&1; do sleep 0.1; done
ctr -n k8s.io images import image.tar >/dev/null
echo '    image: registry.example.com:5000/etcd:3.5.21-0' >/etc/kubernetes/manifests/etcd.yaml
`;

describeWith(['namespaces', 'curl', 'containerd'], 'etcdutl on a master', () => {
  it.each([
    ['etcdutl', 'etcdutl version: 3.5.21 of the image'],
    ['etcdctl', 'etcdutl version: 3.5.21'],
  ])('is installed once if the image has %s', async (program, version) => {
    const lines = await onHost(
      topology().stacked(1),
      'master-1',
      `${imageWith(program)}${etcdInstallScript}; versions
ctr -n k8s.io snapshots ls | grep -c /tmp/
rm -r /run/www /run/containerd; ${etcdInstallScript}; echo "status $?"`,
    );
    expect(lines).toEqual([version, '0', 'status 0']);
  });
});
