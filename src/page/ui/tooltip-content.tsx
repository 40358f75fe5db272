import { Tooltip as RadixTooltip } from 'radix-ui';
import { useEffect, type ReactElement, type ReactNode, type RefObject } from 'react';
import { Kbd } from './kbd.tsx';
import { VirtualAnchor } from './menu-content.tsx';
import styles from './tooltip.module.css';

export interface TooltipContentProps {
  readonly content: ReactNode;
  readonly shortcut?: string | undefined;
  readonly side?: 'top' | 'right' | 'bottom' | 'left' | undefined;
  readonly id: string;
  readonly trigger: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
}

/** The tooltip itself. The pointer can move onto it. */
export function TooltipContent({
  id,
  trigger,
  content,
  shortcut,
  side = 'bottom',
  onClose,
}: TooltipContentProps): ReactElement | null {
  useEffect(() => {
    // Close at once if the pointer or the focus left the trigger while this module was loading.
    if (!trigger.current?.matches(':hover, :focus')) onClose();
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- once
  }, []);
  return (
    <RadixTooltip.Provider>
      <RadixTooltip.Root open onOpenChange={(open) => !open && onClose()}>
        <RadixTooltip.Trigger asChild>
          <VirtualAnchor place={trigger} />
        </RadixTooltip.Trigger>
        <RadixTooltip.Portal>
          <RadixTooltip.Content
            id={id}
            side={side}
            sideOffset={5}
            collisionPadding={6}
            className={styles['tooltip']}
          >
            {content}
            {shortcut !== undefined && <Kbd shortcut={shortcut} className={styles['kbd']} />}
          </RadixTooltip.Content>
        </RadixTooltip.Portal>
      </RadixTooltip.Root>
    </RadixTooltip.Provider>
  );
}
