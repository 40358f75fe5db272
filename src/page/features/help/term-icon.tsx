import {
  Clock4,
  GraduationCap,
  Hand,
  Megaphone,
  MoveRight,
  RadioTower,
  Scale,
  Scissors,
  ShieldCheck,
  Split,
  SquareDashed,
  Vote,
} from 'lucide-react';
import type { ReactNode } from 'react';
import type { TermId } from '../../../help/glossary/term.ts';
import { kindFamilyOf, kindIcons, type ElementKind } from '../../platform/react/kind-icon.tsx';
import type { IconComponent } from '../../ui/icon.ts';
import styles from './help.module.css';

/** Icons for terms that are not on the canvas. Other terms use the icon of their kind. */
const icons: Readonly<Record<Exclude<TermId, ElementKind>, IconComponent>> = {
  'failure-domain': SquareDashed,
  vrrp: RadioTower,
  forwards: MoveRight,
  'stores-in': MoveRight,
  quorum: Vote,
  voter: Hand,
  witness: Scale,
  arp: Megaphone,
  'split-brain': Split,
  learner: GraduationCap,
  tolerance: ShieldCheck,
  'cut-set': Scissors,
  availability: Clock4,
};

function isElementKind(id: TermId): id is TermId & ElementKind {
  return id in kindIcons;
}

export function TermIcon({ id }: { id: TermId }): ReactNode {
  const Icon = isElementKind(id) ? kindIcons[id] : icons[id];
  return (
    <span className={styles['icon']} data-family={isElementKind(id) ? kindFamilyOf(id) : undefined}>
      <Icon size={13} aria-hidden />
    </span>
  );
}
