import type { Localized } from '../../../design/model/message.ts';
import { contextShapeId } from '../../../picture/mermaid/context.ts';
import type { Flowchart } from '../../flowchart.ts';

export const contextHasNoHosts: Localized = {
  en: 'This is the “Context” view, which draws the cluster as one box and has no hosts to import. Import the “Cluster” view, or Mermaid text with the design embedded.',
};

/** Whether it is the view `context`, whose `Ingress` or `DNS` must not be read as a role. */
export const isContextView = ({ vertices }: Flowchart): boolean =>
  vertices.some(({ id }) => id === contextShapeId);
