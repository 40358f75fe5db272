import { BookOpen, CircleQuestionMark, Keyboard, Scale, SquareChevronRight } from 'lucide-react';
import type { ActionRows } from '../../platform/react/actions.tsx';
import { opens } from './action-helpers.ts';

export const help = {
  'show-rules': {
    icon: BookOpen,
    shortcuts: ['R'],
    run: opens('rules'),
  },
  'show-glossary': {
    icon: CircleQuestionMark,
    searchWords: ['glossary', 'terms', '术语'],
    run: opens('glossary'),
  },
  'show-licences': { icon: Scale, run: () => void open('licenses.txt', '_blank', 'noopener') },
  'show-commands': {
    icon: SquareChevronRight,
    shortcuts: ['Mod+K'],
    worksInText: true,
    run: opens('commands'),
  },
  'show-shortcuts': { icon: Keyboard, shortcuts: ['?'], run: opens('shortcuts') },
} satisfies ActionRows;
