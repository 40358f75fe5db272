import { localizedTexts, message, type MessageValue, type Message } from '../model/message.ts';
import type { ExternalLoadBalancer } from '../model/topology.ts';
import type { FieldChange } from './diff-topologies.ts';

const texts = localizedTexts({ device: 'Device {name}', name: 'Device name', none: 'none' });

type StoredDevice = ExternalLoadBalancer['devices'][number];

const devicesByNumber = (list: unknown): ReadonlyMap<number, StoredDevice> =>
  new Map((list as StoredDevice[]).map((device, at) => [device.number ?? at + 1, device]));

/**
 * Lists the devices that were added, removed, moved or renamed. Empty if only their order differs.
 */
export function deviceChanges(
  change: FieldChange,
  placeName: (side: 'before' | 'after', id: string | undefined) => MessageValue,
): readonly { field: Message; before: MessageValue; after: MessageValue }[] {
  const [old, now] = [devicesByNumber(change.before ?? []), devicesByNumber(change.after ?? [])];
  return [...new Set([...old.keys(), ...now.keys()])].flatMap((number) => {
    const [was, is] = [old.get(number), now.get(number)];
    const place = {
      field: message(texts.device, { name: (is ?? was)?.name ?? '' }),
      before: was === undefined ? texts.none : placeName('before', was.failureDomain),
      after: is === undefined ? texts.none : placeName('after', is.failureDomain),
    };
    if (was === undefined || is === undefined) return [place];
    const name = { field: message(texts.name), before: was.name, after: is.name };
    return [
      ...(was.name === is.name ? [] : [name]),
      ...(was.failureDomain === is.failureDomain ? [] : [place]),
    ];
  });
}
