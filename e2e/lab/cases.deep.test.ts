import { describe, expect, it } from 'vitest';
import { casesOf, predictCutLink, predictOutcome } from './cases.ts';
import { readLabDesign, whyNotPlayed } from './design.ts';
import { LabError } from './lab-error.ts';
import { negativeControls } from './negative.ts';
import { segmentOf } from './network.ts';

const design = readLabDesign('stacked-3-zones');
const cases = casesOf(design);
const named = (name: string) => {
  const found = cases.find((each) => each.name === name);
  if (found === undefined) throw new Error(`no case ${name}`);
  return found;
};

describe('cases for three stacked masters', () => {
  it('include every host, pair, domain (failed and isolated) and process', () => {
    const count = (kind: string): number => cases.filter((each) => each.kind === kind).length;
    expect(count('host')).toBe(5);
    expect(count('pair')).toBe(10);
    expect([count('domain'), count('isolated')]).toEqual([3, 3]);
    // Two load balancers, two programs each, stopped and crashed.
    expect(count('process')).toBe(8);
    expect(new Set(cases.map(({ name }) => name)).size).toBe(cases.length);
  });

  it('have predictions for clients on both sides of a partition', () => {
    const { outside, inside } = predictOutcome(design, named('zone-a isolated'), new Map());
    expect([outside.seen, outside.quorum]).toEqual(['writable', true]);
    expect([inside?.seen, inside?.quorum]).toEqual(['down', false]);
    expect([...(inside?.holders.values() ?? [])]).toEqual(['lb-1']);
  });

  it('have predictions that start from the current holder of the VIP', () => {
    const stays = predictOutcome(design, named('lb-2'), new Map([['vip-1', ['lb-1']]]));
    const moves = predictOutcome(design, named('lb-2'), new Map([['vip-1', ['lb-2']]]));
    expect(stays.outside.recovery).toBeLessThan(1);
    expect(moves.outside.recovery).toBeGreaterThan(3);
  });

  it('predict an outage if two masters fail', () => {
    expect(predictOutcome(design, named('master-1 + master-2'), new Map()).outside).toMatchObject({
      seen: 'down',
      quorum: false,
    });
  });
});

describe('faulty bundles', () => {
  it('differ from the exported one only in their fault', () => {
    const controls = negativeControls(design, cases);
    expect(controls.map(({ name }) => name)).toEqual([
      'a check weight below the priority gap',
      'back ends that are missing',
    ]);
    const changed = controls.map(({ design: wrong }) =>
      [...wrong.files].flatMap(([file, { text }]) =>
        text === design.files.get(file)?.text ? [] : [file.replace(/^.*\//, '')],
      ),
    );
    expect(changed).toEqual([
      ['keepalived.conf', 'keepalived.conf'],
      ['haproxy.cfg', 'haproxy.cfg'],
    ]);
    const keepalived = controls[0]?.design.files.get('hosts/lb-1/etc/keepalived/keepalived.conf');
    expect(keepalived?.text).toContain('weight -2');
    expect(keepalived?.text).not.toMatch(/^\s*nopreempt/m);
  });
});

describe('the network of the lab', () => {
  it('is the smallest one with all hosts and free addresses for clients', () => {
    const { withPrefix, client } = segmentOf(design);
    expect(withPrefix('10.0.0.11')).toBe('10.0.0.11/24');
    expect(client(0)).toEqual(['10.0.0.254/24']);
    expect(client(1)).toEqual(['10.0.0.253/24']);
  });

  it('covers each IP family in use', () => {
    const dual = segmentOf(readLabDesign('e2e/lab/designs/dual-stack.topology.json'));
    expect(dual.withPrefix('fd00:0:0:10::21')).toBe('fd00:0:0:10::21/64');
    expect(dual.client(0)).toEqual(['10.0.0.254/24', 'fd00::10:ffff:ffff:ffff:fffe/64']);
    const ipv6 = segmentOf(readLabDesign('e2e/lab/designs/ipv6.topology.json'));
    expect(ipv6.client(0)).toEqual(['fd00::10:ffff:ffff:ffff:fffe/64']);
  });

  it('grows for distant hosts, and fails if no network contains them', () => {
    const moved = (address: string) => {
      const topology = structuredClone(design.topology);
      const [host] = topology.hosts;
      if (host) host.addresses = [address];
      const hosts = design.site.hosts.map((at, n) =>
        n === 0 ? { ...at, addresses: [address] } : at,
      );
      return { ...design, topology, site: { ...design.site, hosts } };
    };
    expect(segmentOf(moved('10.0.3.7')).withPrefix('10.0.3.7')).toBe('10.0.3.7/22');
    expect(() => segmentOf(moved('192.168.0.1'))).toThrow(LabError);
  });
});

describe('a load balancer that cannot reach the masters', () => {
  const cutOf = (name: string) => {
    const source = readLabDesign(name);
    const found = casesOf(source).filter(({ kind }) => kind === 'cut');
    return found.map((each) => ({
      name: each.name,
      ...predictOutcome(source, each, new Map()).outside,
    }));
  };

  it('is one case per VIP, and keeps the VIP unless keepalived checks the masters', () => {
    const [first, ...more] = cutOf('stacked-3-zones');
    expect(more).toEqual([]);
    expect(first).toMatchObject({ name: 'lb-1 cut from the masters', seen: 'down' });
    expect([...(first?.holders ?? [])].map(([, holder]) => holder)).toEqual(['lb-1']);
  });

  it('gives up the VIP if keepalived checks the masters', () => {
    const [first] = cutOf('e2e/lab/designs/ipv6.topology.json');
    expect(first).toMatchObject({ seen: 'writable' });
    expect([...(first?.holders ?? [])].map(([, holder]) => holder)).toEqual(['lb-2']);
    expect(first?.recovery).toBeCloseTo(16.6, 1);
  });

  it('is not a case if load balancers run on the masters', () => {
    expect(cutOf('lb-on-masters')).toEqual([]);
  });
});

describe('a cut link between two zones', () => {
  /** What the clients in the zones a, b and c get. */
  const seenAfter = (file: string, name: string) => {
    const source = readLabDesign(`e2e/lab/designs/${file}.topology.yaml`);
    const found = casesOf(source).find((each) => each.name === name)!;
    return [...predictCutLink(source, found).values()].map(({ seen }) => seen);
  };

  it('is a case for each link and each zone of the leader', () => {
    const source = readLabDesign('e2e/lab/designs/witness.topology.yaml');
    expect(casesOf(source).filter(({ kind }) => kind === 'link')).toHaveLength(9);
  });

  it.each([
    ['witness', 'a-b cut with the leader in a', ['writable', 'down', undefined]],
    ['witness', 'a-b cut with the leader in b', ['down', 'writable', undefined]],
    ['witness', 'a-c cut with the leader in c', ['writable', 'writable', 'down']],
    ['witness-all-members', 'a-c cut with the leader in c', ['partial', 'partial', 'down']],
  ])('has a prediction for each zone: %s, %s', (file, name, seen) => {
    expect(seenAfter(file, name)).toEqual(seen);
  });
});

describe('input of the lab', () => {
  it('is skipped with a reason if nothing can run', () => {
    const why = (name: string) => whyNotPlayed(readLabDesign(name));
    expect(why('stacked-3-zones')).toBeUndefined();
    expect(why('cloud-3-zones')).toMatch(/^cloud-3-zones: its endpoint .* does not run here\.$/);
    expect(why('load-balanced-masters')).toContain('(no-quorum)');
  });

  it('is refused with one sentence if it is not a design', () => {
    expect(() => readLabDesign('nowhere/none.json')).toThrow(
      'nowhere/none.json is neither a file that can be read nor the name of a template.',
    );
  });
});
