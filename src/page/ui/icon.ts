import type { ComponentType } from 'react';

/** A Lucide icon, or any component with the same props. */
export type IconComponent = ComponentType<{
  size?: number | string;
  className?: string;
  'aria-hidden'?: boolean;
}>;
