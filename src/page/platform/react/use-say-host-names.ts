import type { Message } from '../../../design/model/message.ts';
import { sayHostNames } from '../../store/say-host-names.ts';
import { usePositionFreeIndex, useText } from './workspace.tsx';

/** Like `say` of `useText`, with `sayHostNames`. For texts about the open design that no job made. */
export function useSayHostNames(): (text: Message) => string {
  const { say } = useText();
  const { topology } = usePositionFreeIndex();
  return (label) => say(sayHostNames(topology, { label }).label);
}
