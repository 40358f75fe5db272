import { usualPanelRoom } from './view-fit.ts';

/** How far a resting hand moves the mouse, in CSS pixels. */
const tremor = 4;

/**
 * If `click` opens the inspector under the mouse, the inspector ignores the mouse until it moves. A
 * double click or a drag from that spot then reaches the card, and not one of the inspector's buttons.
 */
export function clickThroughPanel(click: MouseEvent): void {
  const isMouse =
    matchMedia('(hover: hover)').matches &&
    !('pointerType' in click && click.pointerType === 'touch');
  if (!isMouse || click.clientX < innerWidth - usualPanelRoom) return;
  const { dataset } = document.documentElement;
  const end = ({ clientX, clientY }: PointerEvent): void => {
    if (Math.hypot(clientX - click.clientX, clientY - click.clientY) <= tremor) return;
    delete dataset['clicksThrough'];
    removeEventListener('pointermove', end, true);
  };
  dataset['clicksThrough'] = '';
  addEventListener('pointermove', end, true);
}
