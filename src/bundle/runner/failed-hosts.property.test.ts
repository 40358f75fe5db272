import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  hostsWithHarmCheck,
  shopDesign,
  type SimulatedHosts,
} from '../../testing/hosts/simulated-cluster.ts';

/** Runs step 0 with `lines` as its check. Returns the lines that the script prints about the failure. */
function failureOf(hosts: SimulatedHosts, lines: readonly string[]): string[] {
  const input = [...lines, 'exit 1'].join('\n');
  const line = 'cat >bundle/checks/hosts.sh; sh bundle/setup.sh --to 0 >/dev/null';
  const said = hosts.run(line, { input }).said.trimEnd().split('\n');
  expect(said.at(-1)).toMatch(/resume with: sh bundle\/setup\.sh --to 0$/);
  return said.slice(0, -2).map((each) => each.trim());
}

it('shows each host that failed in any call of a block with its own cause, and no other host', async () => {
  const hosts = hostsWithHarmCheck(shopDesign(1, 1));
  const names = hosts.site.hosts.map(({ name }) => name);
  const call = fc.record({
    flag: fc.constantFrom('', '--together'),
    asked: fc.shuffledSubarray(names, { minLength: 1 }),
    failing: fc.subarray(names),
  });
  await fc.assert(
    fc.property(fc.array(call, { minLength: 2, maxLength: 4 }), (calls) => {
      const causes = calls.flatMap(({ asked, failing }, at) =>
        asked
          .filter((name) => failing.includes(name))
          .map((name) => `${name}: cause ${at} of ${name}`),
      );
      fc.pre(causes.length > 0);
      const lines = calls.map(
        ({ flag, asked, failing }, at) =>
          `./on --each ${flag} ${asked.join()} 'case x${failing.join()} in *$host*) echo cause ${at} of $host; exit 1 ;; esac; echo ready'`,
      );
      expect(failureOf(hosts, lines).slice(0, -1).toSorted()).toEqual(causes.toSorted());
    }),
    { numRuns: 12 },
  );
});

it.each([
  [
    'no host whose second attempt succeeded',
    ["for _ in 1 2; do ./on lb-1 '[ -e tried ] || ! : >tried'; done", './on lb-2 false'],
    ['lb-2: exit status 1: false', 'Step 0 has failed on lb-2.'],
  ],
  [
    'only the lines of this machine if no host failed',
    ['./on lb-1 echo ready', 'echo no manifest'],
    ['no manifest', 'Step 0 has failed.'],
  ],
  [
    'no advice about the login for the words of another program',
    [`./on lb-1 'echo "Permission denied (publickey)"; false'`],
    ['lb-1: Permission denied (publickey)', 'Step 0 has failed on lb-1.'],
  ],
])('shows %s', (_name, lines, shown) => {
  expect(failureOf(hostsWithHarmCheck(shopDesign(1, 0)), lines)).toEqual(shown);
});
