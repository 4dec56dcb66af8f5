import { Suspense, useMemo, useState } from 'react';
import { findServer } from '../../../core/simulation/world.js';
import type { DiagramSelection } from '../../store/app-state.js';
import { LiveNodeActions } from '../attached/lazy.js';
import {
  useApp,
  useWords,
  useAppState,
  useWorldIgnoringTimers,
  useIsLive,
} from '../../ui/app-context.js';
import { availableActions, keepActionOrder, type AvailableAction } from './available-actions.js';
import { CapabilityActionButtons } from './capability-action-buttons.js';

/** For a selected element, an action and its opposite share a React key, so the button keeps the focus. */
const SHARED_BUTTON_KEYS: Readonly<Partial<Record<AvailableAction['name'], string>>> = {
  restart: 'crash',
  thaw: 'freeze',
  heal: 'cut',
  healLink: 'cut',
  cutOff: 'cut',
};

interface Props {
  readonly selection: DiagramSelection | null;
  /** Limits the buttons to these actions. */
  readonly only?: readonly AvailableAction['name'][];
}

/** Buttons for the actions on the selected element or, if nothing is selected, for suggested actions. */
export function ActionButtons(props: Props) {
  const hasCapabilities = useAppState(({ moment }) => moment.world.capabilities.length > 0);
  const basicButtons = <BasicActionButtons {...props} />;
  if (!hasCapabilities || props.only !== undefined) return basicButtons;
  return (
    <CapabilityActionButtons selection={props.selection}>{basicButtons}</CapabilityActionButtons>
  );
}

function BasicActionButtons({ selection, only }: Props) {
  const words = useWords().actions;
  const { raftarium } = useApp();
  const world = useWorldIgnoringTimers();
  const available = useMemo(() => availableActions(world, selection), [selection, world]);
  const [ordered, setOrdered] = useState({ possible: available, actions: available });
  if (ordered.possible !== available)
    setOrdered({ possible: available, actions: keepActionOrder(ordered.actions, available) });
  const { actions } = ordered;
  const isLive = useIsLive();
  const greets = useAppState((state) => state.showsGreeting);
  if (isLive && selection?.kind !== 'link') {
    const server = selection?.kind === 'node' ? findServer(world, selection.id) : undefined;
    return <Suspense>{server !== undefined && <LiveNodeActions server={server} />}</Suspense>;
  }
  const shownActions = actions.filter(({ name }) => only?.includes(name) ?? true);
  return shownActions.map((action) => (
    <button
      key={(selection !== null && SHARED_BUTTON_KEYS[action.name]) || action.name}
      type="button"
      // The greeting claims something about Raft, and this button tests it.
      className={greets && action.name === 'crashLeader' ? 'primary' : undefined}
      onClick={() => raftarium.dispatch(action.command)}
    >
      {action.node === undefined ? words.names[action.name] : words[action.name](action.node)}
    </button>
  ));
}
