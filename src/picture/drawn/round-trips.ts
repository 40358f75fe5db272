import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { message, type Message } from '../../design/model/message.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import { pictureTexts } from '../words.ts';
import { pictureName } from './names.ts';

/** Round trips up to this many milliseconds are those of one campus, and tell a reader nothing. */
const negligible = 1;

const roundTripsByStart = memoizeWeak(({ topology, domains }: TopologyIndex) => {
  const times = topology.network.roundTripTimes;
  const shown = times.every(({ milliseconds }) => milliseconds <= negligible) ? [] : times;
  // A pair that is listed twice has its longer time, as in the rules.
  const pairs = groupBy(shown, ({ from, to }) => [from, to].toSorted().join(' '));
  const all = [...pairs.values()].flatMap((same) => {
    const [{ from, to }] = same;
    const end = domains.get(to);
    const time = Math.max(...same.map(({ milliseconds }) => milliseconds));
    return end === undefined ? [] : { from, time, name: pictureName(end) };
  });
  return groupBy(all, ({ from }) => from);
});

/** The round trips to print below a location. Each pair of locations appears below only one of them. */
export function roundTripsFrom(index: TopologyIndex, id: string): Message[] {
  return (roundTripsByStart(index).get(id) ?? []).map(({ time, name }) =>
    message(pictureTexts.roundTrip, { time, name }),
  );
}
