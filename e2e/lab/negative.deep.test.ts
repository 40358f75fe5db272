import { describe, expect, it } from 'vitest';
import type { PlaceResult } from './agreement.ts';
import { casesOf } from './cases.ts';
import { readLabDesign } from './design.ts';
import type { LaneEvent } from './lane-order.ts';
import { judgeControl, negativeControls } from './negative.ts';

const design = readLabDesign('stacked-3-zones');
const controls = negativeControls(design, casesOf(design));

const booted = (...troubles: string[]): LaneEvent => ({
  kind: 'booted',
  seconds: 9,
  troubles,
  controlPlane: 'a stand-in',
});

/** A case in which the VIP stays on the first load balancer, and the API is down. */
function played(change: Partial<PlaceResult> | 'never', ...troubles: string[]): LaneEvent {
  const place: PlaceResult = {
    place: 'outside',
    predicted: 'writable',
    observed: 'down',
    predictedQuorum: true,
    observedQuorum: true,
    holders: [{ endpoint: 'api-vip', predicted: ['lb-2'], observed: ['lb-1'] }],
    recovered: 0,
    predictedRecovery: 4,
    errors: '',
  };
  const places = change === 'never' ? [] : [{ ...place, ...change }];
  return {
    kind: 'played',
    result: { name: 'case', kind: 'host', places, agrees: false, troubles, seconds: 20 },
  };
}

describe.each(controls)('$name', (control) => {
  it('is detected if a healthy cluster shows its symptom', () => {
    expect(judgeControl(control, [booted(), played({})])).toMatchObject({ caught: true });
  });

  it.each<[string, LaneEvent[], RegExp]>([
    ['nothing started', [], /not healthy before/],
    ['the cluster was never healthy', [booted('etcd is down')], /not healthy before: etcd is down/],
    ['it broke before the case', [booted(), played('never', 'no holder')], /not healthy before/],
    [
      'clients notice nothing',
      [booted(), played({ observed: 'writable' })],
      /clients see writable/,
    ],
    ['etcd took the API down', [booted(), played({ observedQuorum: false })], /^expected/],
    ['the repair did not help', [booted(), played({}, 'lb-2 is down')], /after the repair/],
  ])('is not detected if %s', (_, events, how) => {
    expect(judgeControl(control, events)).toMatchObject({
      caught: false,
      how: expect.stringMatching(how),
    });
  });
});

it('takes an outage in which the VIP has moved for no fault of the weight', () => {
  const holders = [{ endpoint: 'api-vip', predicted: ['lb-2'], observed: ['lb-2'] }];
  expect(judgeControl(controls[0]!, [booted(), played({ holders })]).caught).toBe(false);
});
