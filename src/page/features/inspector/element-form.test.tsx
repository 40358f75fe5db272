// @vitest-environment jsdom
import { describe, expect, it } from 'vitest';
import type {
  LoadBalancer,
  Topology,
  TopologyElement,
  VipEndpoint,
} from '../../../design/model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { click, enterText } from '../../ui/testing/mount.ts';
import { ElementForm } from './element-form.tsx';
import { showInWorkspace, type ShownPart } from '../../app/testing/show-in-workspace.tsx';

let page: ShownPart;

/** Shows the form of an element with all its sections open. */
function renderOpenForm(
  design: Topology,
  elementOf: (design: Topology) => TopologyElement,
): () => Topology {
  page = showInWorkspace(design, (document) => (
    <ElementForm element={elementOf(document)} component={undefined} diagnostics={new Map()} />
  ));
  for (const toggle of page.all('h3 > button[aria-expanded=false]')) click(toggle);
  return page.now;
}

function findField(label: string): HTMLElement {
  const found = page.all('label').find(({ textContent }) => textContent === label);
  const input = document.getElementById(found?.getAttribute('for') ?? '');
  if (input === null) throw new Error(`no field ${label}`);
  return input;
}

describe('the advanced fields of a VIP', () => {
  const vipOf = ({ endpoints }: Topology): VipEndpoint => {
    const vip = endpoints.find(({ kind }) => kind === 'vip');
    if (vip?.kind !== 'vip') throw new Error('no VIP');
    return vip;
  };
  const show = (patch: Partial<VipEndpoint> = {}): (() => VipEndpoint) => {
    const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.100', patch).build();
    const now = renderOpenForm(design, vipOf);
    return () => vipOf(now());
  };

  it("show keepalived's defaults if the design has no values", () => {
    show();
    expect(findField('Failed checks until failover')).toMatchObject({
      value: '',
      placeholder: '3',
    });
    expect(findField('Run check as')).toMatchObject({ value: '', placeholder: 'root' });
  });

  it('store only values that differ from the defaults', () => {
    const vip = show({ checkFall: 5 });
    enterText(findField('Check weight'), '-20');
    enterText(findField('Failed checks until failover'), '3');
    expect(vip()).toMatchObject({ checkWeight: -20 });
    expect(vip().checkFall).toBeUndefined();
  });

  it('refuse an invalid VRRP weight', () => {
    const vip = show();
    enterText(findField('Check weight'), '-300');
    expect(vip().checkWeight).toBeUndefined();
  });

  it('turn preemption on', () => {
    const vip = show();
    click(findField('Preferred host takes the VIP back'));
    expect(vip()).toMatchObject({ preempt: true });
  });
});

describe('the advanced fields of a load balancer', () => {
  const balancerOf = ({ components }: Topology): LoadBalancer => {
    const found = components.find(({ kind }) => kind === 'load-balancer');
    if (found?.kind !== 'load-balancer') throw new Error('no load balancer');
    return found;
  };
  const show = (patch: Partial<LoadBalancer> = {}): (() => LoadBalancer) => {
    const design = topology().stacked(3).loadBalancers(1, patch).build();
    const now = renderOpenForm(design, balancerOf);
    return () => balancerOf(now());
  };

  it('store only values that differ from the defaults', () => {
    const balancer = show({ fileLimit: 1_024 });
    enterText(findField('Max connections'), '20000');
    enterText(findField('Open file limit'), '65536');
    expect(balancer()).toMatchObject({ maxConnections: 20_000 });
    expect(balancer().fileLimit).toBeUndefined();
  });

  it('offer no check interval for NGINX, which has none', () => {
    show({ software: 'nginx' });
    expect(() => findField('Check interval')).toThrow('no field');
    page.unmount();
    show();
    expect(findField('Check interval')).toMatchObject({ placeholder: '2' });
  });
});

it('edits a host and its only component as one card, with one name', () => {
  const design = topology().loadBalancers(1).build();
  const [host] = design.hosts;
  page = showInWorkspace(design, ({ components }) => (
    <ElementForm element={host!} component={components[0]} diagnostics={new Map()} />
  ));
  expect(page.all('label').map(({ textContent }) => textContent)).toEqual([
    'Name',
    'Address',
    'Zone',
    'Services',
    'Shared storage',
    'Software',
    'Health check',
    'Note',
  ]);
  enterText(findField('Name'), 'edge');
  const { hosts, components } = page.now();
  expect([hosts[0]?.name, components[0]?.name]).toEqual(['edge', 'edge']);
});

it('tells the values of a closed section beside its title', () => {
  const design = topology()
    .stacked(1)
    .with(({ hosts }) => Object.assign(hosts[0] ?? {}, { cpus: 4, memoryGiB: 16 }))
    .build();
  page = showInWorkspace(design, ({ hosts }) => (
    <ElementForm element={hosts[0]!} component={undefined} diagnostics={new Map()} />
  ));
  const titles = page.all('h3').map(({ textContent }) => textContent);
  expect(titles).toContain('Hardware4, 16 GiB');
  expect(titles).toContain('Availabilitydefault');
});

it('explains why the hosts file cannot help masters reach themselves', () => {
  renderOpenForm(
    topology()
      .stacked(1)
      .cloudLoadBalancer('azure')
      .with(({ endpoints }) =>
        Object.assign(endpoints[0] ?? {}, { port: 443, selfAccess: 'hosts-file' }),
      )
      .build(),
    ({ endpoints }) => endpoints[0]!,
  );
  expect(page.container.textContent).toContain(
    'This option works only if the load balancer uses the same port as the API servers.',
  );
});
