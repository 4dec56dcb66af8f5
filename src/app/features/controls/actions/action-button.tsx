import { useEffect, useState, type ReactNode } from 'react';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { disableIfUnsupportedLive, type Action, type ImpossibleReason } from './action.js';

/** How long to show why an action is impossible, in ms. */
const REASON_DISPLAY_MS = 5000;

interface Props {
  readonly className?: string | undefined;
  /** A description of the action's effect. */
  readonly note?: string | undefined;
  /** The action's keyboard shortcut, which menus display. */
  readonly shortcut?: string | undefined;
  readonly impossible?: ImpossibleReason | undefined;
  readonly onPress: () => void;
  readonly children: ReactNode;
}

/**
 * A button for an action. If the action is impossible, the button turns grey but stays focusable, and shows the reason
 * when pressed.
 */
export function ActionButton({ className, note, shortcut, impossible, onPress, children }: Props) {
  const { reasons } = useWords().actions;
  const key = useAppState(({ preferences }) => (preferences.letterKeys ? shortcut : undefined));
  // Each press stores a new object, so that it restarts the timer even if the reason is the same.
  const [refusal, setRefusal] = useState<{ readonly reason: ImpossibleReason } | null>(null);
  useEffect(() => {
    if (refusal === null) return undefined;
    const timer = setTimeout(() => setRefusal(null), REASON_DISPLAY_MS);
    return () => clearTimeout(timer);
  }, [refusal]);
  return (
    <>
      <button
        type="button"
        className={className}
        aria-disabled={impossible !== undefined}
        aria-keyshortcuts={key}
        title={impossible === undefined ? note : reasons[impossible]}
        data-acts
        onClick={() => (impossible === undefined ? onPress() : setRefusal({ reason: impossible }))}
      >
        {children}
        {key !== undefined && (
          <kbd className="menu-key note" aria-hidden="true" translate="no">
            {key}
          </kbd>
        )}
      </button>
      {refusal !== null && refusal.reason === impossible && (
        <p className="action-hint popup" role="alert">
          {reasons[refusal.reason]}
        </p>
      )}
    </>
  );
}

interface CommandProps extends Pick<Props, 'className' | 'note' | 'shortcut'> {
  readonly action: Action;
  readonly onDone?: (() => void) | undefined;
  /** Replaces the action's name. */
  readonly children?: ReactNode;
}

/** A button that carries out an action's command. */
export function CommandButton({ action, onDone, children, ...props }: CommandProps) {
  const { names } = useWords().actions;
  const { raftarium } = useApp();
  const impossible = useAppState(
    ({ liveSource }) => disableIfUnsupportedLive(action, liveSource).impossible,
  );
  return (
    <ActionButton
      {...props}
      impossible={impossible}
      onPress={() => {
        const { name, command } = action;
        if (name === 'makeLeader' && command.do === 'time-out') raftarium.makeLeader(command.node);
        else raftarium.dispatch(command);
        onDone?.();
      }}
    >
      {children ?? names[action.name]}
    </ActionButton>
  );
}
