import type { Fact } from '../facts.ts';
import type { FileNotes } from '../text/notes.ts';

/** The file of a kubeadm document, and the lists that collect its facts and notes. */
export interface KubeadmContext {
  readonly file: string;
  readonly facts: Fact[];
  readonly notes: FileNotes;
}
