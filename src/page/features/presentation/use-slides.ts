import { useMemo, useState } from 'react';
import {
  chosenSlides,
  offeredSlides,
  slidesToShow,
  type Slide,
} from '../../../picture/slides/slides.ts';
import { simulateSlide, type ToldSlide } from '../../../picture/slides/simulate-slide.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useSession, useTopologyIndex } from '../../platform/react/workspace.tsx';
import { dialogData } from '../../store/open-dialog.ts';

export interface Slides {
  /** The chosen slides, in order. */
  readonly shown: readonly Slide[];
  /** Slides that are available but not chosen. */
  readonly others: readonly Slide[];
  readonly choose: (ids: readonly string[]) => void;
}

/** All slides that the open design offers, and the choice of the user. */
export function useSlides(): Slides {
  const index = useTopologyIndex();
  const edit = useEdit();
  return useMemo(() => {
    const offered = offeredSlides(index);
    const shown = slidesToShow(offered, chosenSlides(index.topology));
    return {
      shown,
      others: offered.filter((slide) => !shown.includes(slide)),
      choose: (ids) =>
        void edit(
          {
            type: 'update-settings',
            part: 'views',
            patch: { presentation: { slides: [...ids] } },
          },
          { mergeKey: 'presentation' },
        ),
    };
  }, [index, edit]);
}

/** Adds the texts and results to each slide. */
export function useDescribedSlides(slides: readonly Slide[]): readonly ToldSlide[] {
  const index = useTopologyIndex();
  return useMemo(() => slides.map((slide) => simulateSlide(index, slide)), [index, slides]);
}

/**
 * The slides to show and the index to start at. If the presentation was opened for a scenario that
 * has no slide, one is inserted.
 */
export function useSlidesAndStartIndex(): {
  readonly shown: readonly Slide[];
  readonly first: number;
} {
  const { shown } = useSlides();
  const [asked] = useState(useSession(({ dialog }) => dialogData(dialog, 'presentation')?.at));
  return useMemo(() => {
    if (asked === undefined) return { shown, first: 0 };
    const steps = JSON.stringify(asked.steps);
    const known = shown.findIndex((slide) => JSON.stringify(slide.steps) === steps);
    if (known !== -1) return { shown, first: known };
    const { example } = asked;
    const slide: Slide = { id: 'asked', steps: asked.steps, ...(example && { example }) };
    // The design without failures stays first.
    return {
      shown: [...shown.slice(0, 1), slide, ...shown.slice(1)],
      first: Math.min(1, shown.length),
    };
  }, [shown, asked]);
}
