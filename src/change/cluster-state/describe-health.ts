import { message, type Localized, type Message } from '../../design/model/message.ts';
import type { ChangeStep, ClusterHealth } from '../change-plan.ts';

const texts = {
  api: { en: 'API available' },
  partial: { en: 'some API requests fail' },
  away: { en: 'API unavailable' },
  etcd: { en: 'etcd {up} of {voters} up, quorum {quorum}, can lose {spare}' },
  lost: { en: 'etcd {up} of {voters} up, quorum lost ({quorum} needed)' },
  both: { en: '{members} · {api}' },
} satisfies Record<string, Localized>;

/** Formats the health, such as `etcd 3 of 3 up, quorum 2, 1 may fail · API available`. */
export function describeClusterHealth({ api, etcd, spareMembers }: ClusterHealth): Message {
  const answers =
    api === 'unavailable' ? texts.away : api === 'partial' ? texts.partial : texts.api;
  if (etcd === null) return message(answers);
  const { up, voters, quorumSize: quorum } = etcd;
  const figures = { up, voters, quorum, spare: spareMembers };
  const members = message(etcd.quorum ? texts.etcd : texts.lost, figures);
  return message(texts.both, { members, api: answers });
}

/** Whether the state during a step is worse than the state after it. */
export function isWorseDuringStep({ during, after }: ChangeStep): boolean {
  return (
    during.spareMembers < after.spareMembers ||
    (during.api === 'unavailable') !== (after.api === 'unavailable')
  );
}
