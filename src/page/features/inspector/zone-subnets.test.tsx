// @vitest-environment jsdom
import { expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { showInWorkspace } from '../../app/testing/show-in-workspace.tsx';
import { click, enterText } from '../../ui/testing/mount.ts';
import { ZoneSubnets } from './zone-subnets.tsx';

function show() {
  const design = topology().zones(2).stacked(4).oneSegment().build();
  const page = showInWorkspace(design, () => <ZoneSubnets id="zone-b" />);
  const addresses = () => page.now().hosts.flatMap((host) => host.addresses);
  return { page, addresses, field: page.all('input')[0]! };
}

it('shows the subnet of the zone, and moves its hosts to the one that is typed over it', () => {
  const { addresses, field } = show();
  expect(field).toMatchObject({ value: '10.0.0.0/24' });
  enterText(field, '10.7.0.0/24');
  expect(addresses()).toEqual(['10.0.0.11', '10.7.0.12', '10.0.0.13', '10.7.0.14']);
  expect(field).toMatchObject({ value: '10.7.0.0/24' });
});

it('renumbers typed addresses only with the button', () => {
  const { page, addresses, field } = show();
  const before = addresses();
  enterText(field, '10.7.0.0/29');
  enterText(field, '10.7.0.0/29');
  expect(addresses()).toEqual(before);
  const [button] = page.all('button');
  expect(button?.textContent).toBe('Renumber 2 addresses');
  click(button!);
  expect(addresses().filter((each) => each.startsWith('10.7.'))).toHaveLength(2);
  expect(page.all('button')).toEqual([]);
});
