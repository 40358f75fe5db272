import { sources } from './sources.ts';
import type { WrittenTerm } from './term.ts';

/** Terms from the verdict and the analysis. */
export const ideaTerms: readonly WrittenTerm[] = [
  {
    id: 'quorum',
    name: 'Quorum',
    question: 'What is an etcd quorum?',
    what: 'More than half of all voting members: 2 of 3, or 3 of 5. etcd accepts no change without it, so two sides of a network partition can never decide differently.',
    matters:
      'It determines how many members may fail. Failed members still count, because the quorum does not shrink automatically.',
    lost: 'etcd accepts no writes, and the API is unavailable. Running pods keep running, but nothing can be changed or rescheduled until enough members are back.',
    sources: [sources.etcdFaq],
    related: ['etcd', 'voter', 'learner', 'tolerance'],
  },
  {
    id: 'voter',
    name: 'Voter',
    question: 'What is a voter?',
    what: 'An etcd member that votes for the leader and confirms writes. Every member is a voter, unless it is a learner.',
    matters:
      'Only voters count towards the quorum. Three voters tolerate one failure, and five tolerate two. A fourth or sixth voter adds no tolerance.',
    lost: 'etcd keeps working while more than half of all voters are up and reach each other.',
    sources: [sources.etcdFaq],
    related: ['quorum', 'learner', 'witness'],
  },
  {
    id: 'learner',
    name: 'Learner',
    question: 'What is an etcd learner?',
    what: 'A member that receives all data but does not vote. New members join as learners and are promoted when they have caught up.',
    matters:
      'A new voter raises the quorum before it can help. A learner does not, so adding one is safe.',
    lost: 'Nothing breaks, because it does not count towards the quorum.',
    sources: [sources.etcdLearner],
    related: ['quorum', 'etcd'],
  },
  {
    id: 'witness',
    name: 'Witness',
    question: 'What is a witness?',
    what: 'An etcd voter in a third zone that has no master. It is an ordinary member: it stores all data, and needs a fast disk.',
    matters:
      'With only two zones, one zone has at least half of the voters, so its loss ends the quorum. A witness gives either zone a majority without the other.',
    lost: 'The API stays up while both other zones work and reach each other.',
    sources: [sources.etcdFaq],
    related: ['voter', 'quorum', 'zone'],
  },
  {
    id: 'tolerance',
    name: 'Failure tolerance',
    question: 'What does “Survives any one host” mean?',
    what: 'Whichever single host fails, clients can still read and write through the API. The failure tolerance is the largest number for which this is true, found by checking every combination.',
    matters:
      'It is calculated separately for components, hosts, racks, zones and regions, because each can fail as a whole. Most clusters should survive the loss of any host. Critical ones should survive the loss of any zone.',
    sources: [sources.etcdFaq, sources.zones],
    related: ['cut-set', 'availability', 'quorum'],
  },
  {
    id: 'cut-set',
    name: 'Minimal cut set',
    question: 'What is a minimal cut set?',
    what: 'A set of failures that together take the API down. If any one of them is missing, the API stays up. An example: two of three etcd members.',
    matters:
      'A set of one is a single point of failure, so fix it first. The smaller the sets, and the more of them, the sooner the API goes down.',
    sources: [sources.faultTrees],
    related: ['tolerance', 'availability'],
  },
  {
    id: 'availability',
    name: 'Availability',
    question: 'What does availability mean?',
    what: 'The share of time in which clients can read and write through the API. 99.95% means 4.4 hours of downtime a year, 99.99% less than one.',
    matters:
      'It is computed from how often each element fails and what it takes down. You can change these assumptions. It is a model, not a guarantee, because most real outages come from mistakes and bad upgrades.',
    sources: [sources.nines],
    related: ['tolerance', 'cut-set'],
  },
];
