// @vitest-environment jsdom
import { act } from 'react';
import { expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { click, enterText } from '../../ui/testing/mount.ts';
import { CommonProperties } from './common-properties.tsx';
import { showInWorkspace, type ShownPart } from '../../app/testing/show-in-workspace.tsx';

/** Expands `section` and returns its field with this label. */
function findField(page: ShownPart, section: string, label: string): HTMLInputElement {
  const toggle = page.all('h3 > button').find((each) => each.textContent?.startsWith(section));
  if (toggle?.getAttribute('aria-expanded') === 'false') click(toggle);
  const body = document.getElementById(toggle?.getAttribute('aria-controls') ?? '');
  const found = [...(body?.querySelectorAll('label') ?? [])].find(
    ({ textContent }) => textContent === label,
  );
  const input = document.getElementById(found?.getAttribute('for') ?? '');
  if (!(input instanceof HTMLInputElement)) throw new Error(`no field ${label} in ${section}`);
  return input;
}

const design = topology()
  .zones(2)
  .stacked(2)
  .loadBalancers(2)
  .with(({ hosts, components }) => {
    const [first] = hosts;
    if (first !== undefined) first.interface = 'ens3';
    for (const each of components) if (each.id === 'lb1') each.availability = 0.99;
  })
  .build();

const renderProperties = (...ids: readonly string[]): ShownPart =>
  showInWorkspace(design, () => <CommonProperties ids={ids} />);

it('sets a property of all hosts at once, even if the values differed', () => {
  const page = renderProperties('host-m1', 'host-m2');
  const { document } = page;
  expect(findField(page, '2 hosts: Hardware', 'Network interface')).toMatchObject({
    value: '',
    placeholder: 'mixed',
  });
  enterText(findField(page, '2 hosts: Hardware', 'Network interface'), 'bond0');
  const interfaces = (): string[] => page.now().hosts.map((host) => host.interface);
  expect(interfaces()).toEqual(['bond0', 'bond0', 'eth0', 'eth0']);
  act(() => document.getState().undo());
  expect(interfaces()).toEqual(['ens3', 'eth0', 'eth0', 'eth0']);
});

it('sets common properties of components on selected hosts, by kind', () => {
  const page = renderProperties('host-m1', 'host-m2', 'lb1', 'lb2');
  enterText(findField(page, '2 masters', 'Kubernetes version'), '1.33.4');
  enterText(findField(page, '2 load balancers: Port and mode', 'Port'), '8443');
  expect(
    findField(page, '2 load balancers: Availability', 'Software availability').placeholder,
  ).toBe('mixed');
  const { components } = page.now();
  const values = components.map((each) =>
    each.kind === 'control-plane' ? each.version : each.kind === 'load-balancer' ? each.port : '',
  );
  expect(values.filter((value) => value !== '')).toEqual(['1.33.4', '1.33.4', 8443, 8443]);
});

it('sets common properties of several VIPs', () => {
  const two = topology().loadBalancers(2).vip('10.0.0.9').vip('fd00::9', { preempt: true }).build();
  const ids = two.endpoints.map(({ id }) => id);
  const page = showInWorkspace(two, () => <CommonProperties ids={ids} />);
  enterText(findField(page, '2 VIPs: keepalived', 'Prefix length'), '24');
  const lengths = page.now().endpoints.map((each) => each.kind === 'vip' && each.prefixLength);
  expect(lengths).toEqual([24, 24]);
});

it('shows that numbers differ or are unknown, and refuses impossible ones', () => {
  const three = topology()
    .stacked(3)
    .with(({ hosts }) => Object.assign(hosts[0] ?? {}, { cpus: 4 }))
    .build();
  const ids = three.hosts.map(({ id }) => id);
  const page = showInWorkspace(three, () => <CommonProperties ids={ids} />);
  const cpus = findField(page, '3 hosts: Hardware', 'CPUs');
  expect(cpus).toMatchObject({ value: '', placeholder: 'mixed' });
  expect(findField(page, '3 hosts: Hardware', 'Memory')).toMatchObject({ placeholder: 'unknown' });
  enterText(cpus, '-1');
  expect(page.now().hosts.map((host) => host.cpus)).toEqual([4, undefined, undefined]);
  enterText(cpus, '16');
  expect(page.now().hosts.map((host) => host.cpus)).toEqual([16, 16, 16]);
});

it('sets a choice that is stored as a boolean, or removes it', () => {
  const two = topology().stacked(2).build();
  const page = showInWorkspace(two, () => <CommonProperties ids={two.hosts.map(({ id }) => id)} />);
  const choose = (name: string): void => {
    const toggle = page.all('h3 > button').find((each) => each.textContent?.includes('Hardware'));
    if (toggle?.getAttribute('aria-expanded') === 'false') click(toggle);
    const label = page.all('label').find(({ textContent }) => textContent === 'Clock sync');
    click(document.getElementById(label?.getAttribute('for') ?? '')!);
    const options = [...document.querySelectorAll<HTMLElement>('[role=option]')];
    click(options.find(({ textContent }) => textContent === name)!);
  };
  choose('none');
  expect(page.now().hosts.map(({ timeSync }) => timeSync)).toEqual([false, false]);
  choose('unknown');
  expect(page.now().hosts.map(({ timeSync }) => timeSync)).toEqual([undefined, undefined]);
});
