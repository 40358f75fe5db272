import type { Localized, WrittenText } from '../../design/model/message.ts';
import type {
  ComponentKind,
  EndpointKind,
  FailureDomainKind,
} from '../../design/model/topology.ts';

/** The id of a glossary term: the kind of an element, or a concept of the analysis. */
export type TermId =
  | ComponentKind
  | EndpointKind
  | FailureDomainKind
  | 'host'
  | 'etcd-cluster'
  | 'failure-domain'
  | 'vrrp'
  | 'arp'
  | 'split-brain'
  | 'forwards'
  | 'stores-in'
  | 'quorum'
  | 'voter'
  | 'learner'
  | 'witness'
  | 'tolerance'
  | 'cut-set'
  | 'availability';

/** Further reading about a term. */
export interface FurtherReading {
  readonly title: string;
  readonly address: string;
}

/** A term of Quorate, explained for beginners. */
export interface Term<Text = Localized> {
  readonly id: TermId;
  /** The title of the term in the glossary's list. */
  readonly name: Text;
  readonly question: Text;
  readonly what: Text;
  /** Why the term matters for the availability of the API. */
  readonly matters: Text;
  /** What happens when this element fails. Absent for concepts, such as availability. */
  readonly lost?: Text;
  readonly sources: readonly FurtherReading[];
  readonly related: readonly TermId[];
}

/** A term as written in the source, before `localizedTexts` converts its texts. */
export type WrittenTerm = Term<WrittenText>;
