import { useEffect, useState, type ReactElement } from 'react';
import { onAnnounce } from './announce.ts';
import { VisuallyHidden } from './visually-hidden.tsx';

/** Appended to every second text, because screen readers do not repeat an unchanged one. */
const BLANK = '\u00a0';

/** Announces the texts given to {@link announce}. Use it once per page. */
export function LiveRegion(): ReactElement {
  const [said, setSaid] = useState({ polite: '', urgent: '', turn: 0 });
  useEffect(
    () =>
      onAnnounce(({ text, urgent }) =>
        setSaid(({ turn }) => {
          const marked = turn % 2 === 0 ? text : text + BLANK;
          return {
            polite: urgent ? '' : marked,
            urgent: urgent ? marked : '',
            turn: turn + 1,
          };
        }),
      ),
    [],
  );
  return (
    <VisuallyHidden>
      <span aria-live="polite">{said.polite}</span>
      <span aria-live="assertive">{said.urgent}</span>
    </VisuallyHidden>
  );
}
