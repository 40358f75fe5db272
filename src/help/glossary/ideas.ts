import { sources } from './sources.ts';
import type { WrittenTerm } from './term.ts';

/** Terms from the verdict and the analysis. */
export const ideaTerms: readonly WrittenTerm[] = [
  {
    id: 'quorum',
    name: 'Quorum',
    question: 'What is an etcd quorum?',
    what: 'More than half of all voting members: 2 of 3, or 3 of 5. etcd does not accept writes without quorum, so the two sides of a network partition can never commit conflicting changes.',
    matters:
      'The quorum determines how many members can fail before etcd stops accepting writes. Failed members still count towards the total, so the quorum does not shrink automatically.',
    lost: 'etcd rejects writes, and the API is unavailable. Existing pods keep running, but nothing can be changed or rescheduled until enough members recover.',
    sources: [sources.etcdFaq],
    related: ['etcd', 'voter', 'learner', 'tolerance'],
  },
  {
    id: 'voter',
    name: 'Voter',
    question: 'What is a voter?',
    what: 'An etcd member that votes for the leader and confirms writes. Every member is a voter, unless it is a learner.',
    matters:
      'Only voters count towards quorum. Three voters tolerate one failure, and five tolerate two. A fourth or sixth voter does not improve failure tolerance.',
    lost: 'etcd keeps working as long as more than half of all voters are up and can reach each other.',
    sources: [sources.etcdFaq],
    related: ['quorum', 'learner', 'witness'],
  },
  {
    id: 'learner',
    name: 'Learner',
    question: 'What is an etcd learner?',
    what: 'A member that receives all data but does not vote. New members join as learners and are promoted when they have caught up.',
    matters:
      'Adding a voter can raise the number of votes needed for quorum before the new member has caught up on the data. A learner does not affect quorum, so adding one is safe.',
    lost: 'Nothing breaks, because a learner does not count towards quorum.',
    sources: [sources.etcdLearner],
    related: ['quorum', 'etcd'],
  },
  {
    id: 'witness',
    name: 'Witness',
    question: 'What is a witness?',
    what: 'An etcd voter that runs in a third zone, where there is no master. It is an ordinary member: it stores all data and needs a fast disk.',
    matters:
      'With only two zones, one of them has at least half of the voters, so etcd loses quorum if that zone fails. With a witness, either zone can form a majority without the other.',
    lost: 'The API stays up as long as the other two zones are up and can reach each other.',
    sources: [sources.etcdFaq],
    related: ['voter', 'quorum', 'zone'],
  },
  {
    id: 'tolerance',
    name: 'Failure tolerance',
    question: 'What does “Survives the loss of any one host” mean?',
    what: 'Whichever single host fails, clients can still read and write through the API. Failure tolerance is the largest number of simultaneous failures that the API always survives. Quorate finds it by checking every combination.',
    matters:
      'Failure tolerance is calculated separately for components, hosts, racks, zones and regions, because each can fail as a whole. Most clusters should survive the loss of any one host. Critical ones should survive the loss of any one zone.',
    sources: [sources.etcdFaq, sources.zones],
    related: ['cut-set', 'availability', 'quorum'],
  },
  {
    id: 'cut-set',
    name: 'Minimal cut set',
    question: 'What is a minimal cut set?',
    what: 'A set of failures that take the API down only if they all happen together. For example, the loss of two out of three etcd members.',
    matters:
      'A set with only one element is a single point of failure, so fix it first. Small sets make an outage more likely, and so does a large number of sets.',
    sources: [sources.faultTrees],
    related: ['tolerance', 'availability'],
  },
  {
    id: 'availability',
    name: 'Availability',
    question: 'What does availability mean?',
    what: 'The percentage of time that clients can read and write through the API. 99.95% means 4.4 hours of downtime a year, and 99.99% means less than one hour.',
    matters:
      'It is calculated from how often each element fails and what that failure takes down. You can change the assumed figures. The result is an estimate, not a guarantee, because most real outages are caused by human error and bad upgrades.',
    sources: [sources.nines],
    related: ['tolerance', 'cut-set'],
  },
];
