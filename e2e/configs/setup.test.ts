import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildBundle } from '../../src/bundle/bundle.ts';
import { unusedAddressCheck } from '../../src/bundle/runbook/free-address.ts';
import { runnerParts, runnerScriptLines } from '../../src/bundle/runner/runner-files.ts';
import { messageShellFunction } from '../../src/bundle/runner/texts.ts';
import { checkedPlan } from '../../src/change/checked-plan.ts';
import { planBundle } from '../../src/change/output/plan-bundle.ts';
import { stackedDesign } from '../../src/testing/plans/planned.ts';
import { sh } from '../../src/format/shell.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { unpackBundle } from './bundles.ts';
import { configDesigns } from './designs.ts';
import { newShapeFilter } from './shell-shapes.ts';
import { describeWith, inNetns, programPath, runProgram } from './tools.ts';

describeWith(['shellcheck'], 'the blocks in setup.sh of every design', () => {
  it('please shellcheck and sh', async () => {
    const scripts = configDesigns.flatMap(({ build }) =>
      buildBundle(build(), { language: 'en' }).files.filter((file) => file.path === 'setup.sh'),
    );
    const blocks = scripts.flatMap(({ content }) =>
      Array.from(
        content.matchAll(
          /^(?:commands \w+ \w+|done_if \w+|shared_functions) <<'EOF'\n(.*?)^EOF$/gms,
        ),
        ([, block = '']) => block,
      ),
    );
    expect(blocks.length).toBeGreaterThan(10 * scripts.length);
    const stdin = [
      'export through due one partner confirmed\n',
      ...blocks.filter(newShapeFilter()),
    ].join('');
    // SC1003 takes a backslash in a quoted name for a mistake.
    // What expands here and what expands there is meant so. Each design defines its functions again.
    const words = ['--shell=sh', '--exclude=SC1003,SC2016,SC2218,SC2317', '-'];
    expect(await runProgram(programPath('shellcheck'), words, { stdin })).toMatchObject({
      stdout: '',
    });
    expect(await runProgram('sh', ['-n'], { stdin: blocks.join('') })).toMatchObject({ status: 0 });
  });
});

describeWith(['shellcheck'], 'the runner', () => {
  it.each(['setup', 'change'] as const)('of %s.sh pleases shellcheck as one file', async (kind) => {
    const [three, five] = [stackedDesign(3), stackedDesign(5)];
    const files =
      kind === 'setup'
        ? buildBundle(three, { language: 'en' }).files
        : planBundle(checkedPlan(three, five), { from: 'a', to: 'b' }, 'en');
    const script = files.find((file) => file.path === `${kind}.sh`)?.content ?? '';
    const stdin = [
      ...messageShellFunction(kind, 'en'),
      ...runnerParts[kind].flatMap(runnerScriptLines),
      ...(script.match(/^page=.*(?:\n\w+=.*)*/m) ?? []),
    ].join('\n');
    // Texts have curly quotes. Each script leaves the step settings of the other one unused.
    const words = ['--shell=sh', '--exclude=SC1112,SC2016,SC2034', '-'];
    expect((await runProgram(programPath('shellcheck'), words, { stdin })).stdout).toBe('');
  });
});

/** Two devices in one network. The second has the addresses that end with 100. */
const neighbours = `
unshare --net sleep 60 >/dev/null 2>&1 &
other=$!
trap 'kill $other' EXIT
until [ "$(readlink /proc/$other/ns/net)" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.1; done
ip link add near type veth peer name far netns $other
ip address add 10.9.0.1/24 dev near
ip address add fd09::1/64 dev near nodad
ip link set near up
nsenter --target $other --net sh -c 'ip address add 10.9.0.100/24 dev far
  ip address add fd09::100/64 dev far nodad; ip link set far up'
sleep 2
`;

describeWith(['namespaces', 'nsenter'], 'the check that the VIP is free', () => {
  it('fails if a device has the address, in IPv4 and IPv6', async () => {
    const asks = ['10.9.0.100', '10.9.0.99', 'fd09::100', 'fd09::99'].map(
      (address) => `sh -c ${sh(unusedAddressCheck(address))} >/dev/null && echo free || echo used`,
    );
    const { stdout, stderr } = await inNetns(`${neighbours}${asks.join('\n')}`);
    expect({ stdout, stderr }).toEqual({ stdout: 'used\nfree\nused\nfree\n', stderr: '' });
  });
});

describeWith(['keepalived'], 'checks/verify.sh', () => {
  it('checks keepalived.conf on a machine that is not its host', async () => {
    const unpacked = unpackBundle(topology().stacked(1).loadBalancers(2).vip('10.0.0.100').build());
    onTestFinished(() => unpacked.remove());
    const file = path.join(unpacked.folder, 'hosts/lb-2/etc/keepalived/keepalived.conf');
    writeFileSync(file, readFileSync(file, 'utf8').replace('advert_int', 'advert_interval'));
    const script = path.join(unpacked.folder, 'checks/verify.sh');
    const { stdout } = await runProgram(script, ['lb-1', 'lb-2']);
    expect(stdout.match(/^FAILED \S+ \S+/gm)).toEqual(['FAILED lb-2: test_keepalived']);
  });
});
