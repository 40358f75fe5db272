import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { planWithTexts } from '../../src/testing/plans/planned.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { unpackBundle, type Unpacked } from './bundles.ts';
import { describeWith, inNetns } from './tools.ts';

const design = (kubernetesVersion: string, mirror = 'old') =>
  topology()
    .cluster({ kubernetesVersion, packageSource: `http://127.0.0.1:8080/${mirror}` })
    .stacked(1)
    .build();

/**
 * A node with apt and no packages. The key `public` has expired in `expired.gpg` and `expired.asc`,
 * and its owner has extended it since.
 */
const aptNode = `
export GNUPGHOME=/run/gpg no_proxy=127.0.0.1
umask 022
mkdir -m 700 $GNUPGHOME
mkdir -p /run/bin /run/www /run/package/DEBIAN /etc/apt/keyrings
rm -rf /etc/apt/sources.list /etc/apt/sources.list.d/* /etc/apt/apt.conf.d/* /var/lib/apt/lists/* /var/lib/dpkg/updates/*
echo 'Acquire::Retries::Delay "false";' >/etc/apt/apt.conf.d/no-delay
: >/var/lib/dpkg/status
: >/var/lib/dpkg/triggers/Unincorp
g() { gpg -q --batch --passphrase '' "$@" 2>/dev/null; }
g --faked-system-time 20240101T000000 --quick-gen-key public ed25519 sign 2025-01-01
g --export public >/run/expired.gpg
g --armor --export public >/run/expired.asc
g --quick-set-expire "$(g -k --with-colons public | awk -F: '/^fpr/ { print $10; exit }')" 2y
g --quick-gen-key company ed25519 sign
g --export company >/run/company.gpg
sum() { sha256sum <"$1" | cut -c1-64; }
# repository FOLDER SIGNER SERVED-KEY VERSION PROGRAM...
repository() (
  mkdir -p /run/www/$1/core:/stable:/v\${4%.*}/deb && cd /run/www/$1/core:/stable:/v\${4%.*}/deb
  signer=$2 served=$3 version=$4
  shift 4
  for name; do
    printf 'Package: %s\\nVersion: %s-1.1\\nArchitecture: all\\nMaintainer: test\\nDescription: empty\\n' $name $version >/run/package/DEBIAN/control
    dpkg-deb -b /run/package $name.deb >/dev/null
    cat /run/package/DEBIAN/control
    printf 'Filename: ./%s.deb\\nSize: %s\\nSHA256: %s\\n\\n' $name $(wc -c <$name.deb) $(sum $name.deb)
  done >Packages
  printf 'Date: %s\\nSHA256:\\n %s %s Packages\\n' "$(date -Ru)" $(sum Packages) $(wc -c <Packages) | g -u $signer --clearsign >InRelease
  [ $served = none ] || g --armor --export $served >Release.key
)
(cd /run/www && exec python3 -m http.server --bind 127.0.0.1 8080 >/dev/null 2>&1) &
until ss -Hltn | grep -q 8080; do sleep 0.1; done
printf '#!/bin/sh\\nwhile [ "$1" = -F ]; do shift 2; done\\nshift\\nexec sh -c "$*"\\n' >/run/bin/ssh
chmod +x /run/bin/ssh
PATH=/run/bin:$PATH
state() { find /etc/apt /var/lib/apt /var/lib/dpkg/status -type f | sort | xargs cat | cksum; }
`;

const all = 'kubeadm kubelet kubectl';

/** The bundle before the upgrade. No test changes it. */
let unpacked: Unpacked;
beforeAll(() => {
  unpacked = unpackBundle(design('1.35.2'));
});
afterAll(() => unpacked.remove());

/**
 * Runs the package commands of an upgrade to 1.36.2, on a node that trusts `key`. Returns what they
 * print, and the outcome.
 * @param before shell code that makes the repositories
 * @param after shell code that follows the upgrade
 */
async function upgrade(key: string, before: string, mirror?: string, after = '') {
  const { plan } = planWithTexts(design('1.35.2'), design('1.36.2', mirror));
  const [check, ...changes] = plan.steps
    .flatMap((step) => [...step.run, ...step.check])
    .flatMap((item) => ('commands' in item ? item.commands : []))
    .flatMap((line) => (line.includes('node-packages.sh') ? line.replace(/ &&$/, '') : []));
  const { folder } = unpacked;
  const overlay = path.join(folder, '../debian');
  for (const top of ['etc', 'var']) mkdirSync(path.join(overlay, top), { recursive: true });
  const trusted = `/etc/apt/keyrings/${key}`;
  const { stdout, stderr } = await inNetns(
    `${aptNode}
cd ${folder}
cp /run/${key} ${trusted}
echo 'deb [signed-by=${trusted}] http://127.0.0.1:8080/old/core:/stable:/v1.35/deb/ /' >/etc/apt/sources.list.d/kubernetes.list
${before}
old=$(state)
${check} && passes=yes || echo '= step 1 stops'
[ "$(state)" = "$old" ] || echo '= step 1 has changed the node'
[ -z "$passes" ] || { ${changes.join(' && ')}; }
${after}
dpkg-query -W -f '= \${Package} \${Version} \${db:Status-Want}\\n'
cmp -s /run/${key} ${trusted} || echo '= key renewed'`,
    { overlay },
  );
  return { printed: stdout + stderr, outcome: stdout.match(/(?<=^= ).*/gm) };
}

const installed = ['kubeadm', 'kubectl', 'kubelet'].map((name) => `${name} 1.36.2-1.1 hold`);
const offered = `repository old public public 1.36.2 ${all}`;

describeWith(['namespaces', 'gpg', 'python3'], 'an upgrade with apt', () => {
  it.each(['expired.gpg', 'expired.asc'])('renews the key in %s', async (key) => {
    const { printed, outcome } = await upgrade(key, offered);
    expect(outcome, `Output: ${printed}`).toEqual([...installed, 'key renewed']);
  });

  it.each(['public', 'none'])('keeps the key of a mirror with the Release.key %s', async (key) => {
    const own = `repository old company ${key} 1.36.2 ${all}`;
    const { printed, outcome } = await upgrade('company.gpg', own);
    expect(outcome, `Output: ${printed}`).toEqual(installed);
  });

  it('downgrades only for a rollback', async () => {
    const run = 'sh tools/node-packages.sh';
    const { printed, outcome } = await upgrade(
      'expired.gpg',
      `${offered}; repository old public public 1.35.2 ${all}`,
      undefined,
      `${run} install 1.35.2 ${all} || echo '= refused'
${run} check-downgrade 1.35.1 || echo '= missing'
${run} check-downgrade 1.35.2 && ${run} downgrade 1.35.2 ${all}`,
    );
    const old = installed.map((line) => line.replace('1.36', '1.35'));
    expect(outcome, `Output: ${printed}`).toEqual(['refused', 'missing', ...old, 'key renewed']);
  });

  it('leaves a mirror that no longer exists', async () => {
    const mirror = ['1.35.2', '1.36.2'].map(
      (each) => `repository new public public ${each} ${all}`,
    );
    const { printed, outcome } = await upgrade('expired.gpg', mirror.join('\n'), 'new');
    expect(outcome, `Output: ${printed}`).toEqual([...installed, 'key renewed']);
  });

  it.each([
    ['an unknown key', `repository old company company 1.36.2 ${all}`, 'apt cannot read'],
    ['a key that is not extended', `repository old public none 1.36.2 ${all}`, 'expired key needs'],
    ['a missing patch release', `repository old public public 1.36.1 ${all}`, 'Check the version'],
    [
      'a missing kubelet',
      'repository old public public 1.36.2 kubeadm kubectl',
      'Check the version',
    ],
    [
      'a package that the mirror only lists',
      `repository old public public 1.36.2 ${all}; rm /run/www/old/*/*/*/deb/kubelet.deb`,
      'Check the version',
    ],
    ['a node without the source', 'rm /etc/apt/sources.list.d/*', 'Put the package source'],
  ])('stops in step 1 at %s', async (_, before, advice) => {
    const { printed, outcome } = await upgrade('expired.gpg', before);
    expect(outcome, `Output: ${printed}`).toEqual(['step 1 stops']);
    expect(printed).toContain(advice);
  });

  it('refuses a new source that does not respond', async () => {
    const change = 'sh -s source http://127.0.0.1:8081/new <tools/node-packages.sh';
    const { outcome } = await upgrade('expired.gpg', `${change} || echo '= refused'`);
    expect(outcome).toEqual(['refused', 'step 1 stops']);
  });

  it('waits for the lock of the package lists', async () => {
    const lock = `import fcntl, time
file = open('/var/lib/apt/lists/lock', 'w'); fcntl.lockf(file, fcntl.LOCK_EX); open('/run/locked', 'w'); time.sleep(600)`;
    const { printed, outcome } = await upgrade(
      'expired.gpg',
      `${offered}
python3 -c "${lock}" &
holder=$!
until [ -e /run/locked ]; do sleep 0.1; done
printf '#!/bin/sh\\necho waits; kill %s 2>/dev/null; exec /bin/sleep 0.2\\n' $holder >/run/bin/sleep
chmod +x /run/bin/sleep`,
    );
    expect(outcome, `Output: ${printed}`).toEqual([...installed, 'key renewed']);
    expect(printed).toMatch(/^waits$/m);
  });
});
