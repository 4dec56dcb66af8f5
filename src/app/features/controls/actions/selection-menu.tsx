import type { NodeId } from '../../../../core/raft/node.js';
import { CLIENT_SENDER_ID } from '../../../../core/simulation/exchange.js';
import type { DiagramSelection } from '../../../store/state/app-state.js';
import { partsHiddenByLesson } from '../../../store/modes/lesson-view.js';
import {
  useApp,
  useAppState,
  useIsLive,
  useNodeIds,
  useWords,
  useWorldIgnoringTimers,
} from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useFaultWords } from '../faults/words.js';
import { ActionButton, CommandButton } from './action-button.js';
import { toggleOneWayCutAction, messageActions, SHORTCUTS } from './selection-actions.js';
import { LinkLatencyField } from './link-latency-field.js';
import { MenuSelect } from './menu-select.js';
import { RetryButtons } from './retry-buttons.js';
import { ServerActionButtons } from './server-action-buttons.js';
import { toggleLinkCutAction } from './toggle-link.js';
import { useMenuAnchor } from './use-menu-anchor.js';
import { mainViewOf } from '../../../store/modes/authored-picture.js';
import './selection-menu.css';

/** The actions of the selected server, client, link or message, beside it. This is not a popover, so all keys keep working. */
export function SelectionMenu(props: MenuProps) {
  const view = useAppState(mainViewOf);
  return <Menu key={`${view} ${nameOf(props.selection)}`} {...props} />;
}

function nameOf(selection: DiagramSelection): string {
  switch (selection.kind) {
    case 'node':
      return selection.id;
    case 'clients':
      return `clients ${selection.node}`;
    case 'link':
      return `${selection.from} – ${selection.to}`;
    case 'message':
      return `#${selection.exchange.id}`;
  }
}

function titleOf(selection: DiagramSelection, { menu, link }: FaultWords): string {
  switch (selection.kind) {
    case 'node':
      return selection.id;
    case 'clients':
      return menu.clientsOf(selection.node);
    case 'link':
      return link.title(selection.from, selection.to);
    case 'message': {
      const { from, to, phase } = selection.exchange;
      const isReply = phase === 'reply';
      const [sender, receiver] = (isReply ? [to, from] : [from, to]).map((id) =>
        id === CLIENT_SENDER_ID ? menu.client : id,
      );
      return `${isReply ? menu.reply : menu.request} ${sender} → ${receiver}`;
    }
  }
}

type FaultWords = ReturnType<typeof useFaultWords>;

interface MenuProps {
  readonly selection: DiagramSelection;
  readonly dismiss: () => void;
  readonly showKnowledge: (id: NodeId) => void;
}

function Menu({ selection, dismiss, showKnowledge }: MenuProps) {
  const faultWords = useFaultWords();
  const words = faultWords.menu;
  const { kind } = selection;
  const menu = useMenuAnchor(kind, dismiss);
  const { raftarium } = useApp();

  /** Ends the selection after an action, so that yellow is left for the event. */
  function finish(): void {
    const { selection: selected, baseTab } = raftarium.store.getState();
    const isKept = baseTab === 'inspect' || (selected?.kind === 'node' && selected.by === 'key');
    if (isKept) dismiss();
    else raftarium.select(null);
  }

  return (
    <div
      ref={menu}
      className={`selection-menu popup selection-actions of-${kind}`}
      role="group"
      tabIndex={-1}
      aria-label={
        kind === 'message' || kind === 'clients' ? words[kind] : words.of(nameOf(selection))
      }
    >
      <b aria-hidden="true">{titleOf(selection, faultWords)}</b>
      {kind === 'node' && (
        <ServerButtons id={selection.id} onDone={finish} showKnowledge={showKnowledge} />
      )}
      {kind === 'node' && <LinkPicker id={selection.id} />}
      {kind === 'link' && <LinkButtons from={selection.from} to={selection.to} onDone={finish} />}
      {kind === 'message' &&
        messageActions(selection.exchange).map((action) => (
          <CommandButton
            key={action.name}
            action={action}
            shortcut={SHORTCUTS[action.name]}
            onDone={dismiss}
          />
        ))}
      {kind === 'clients' ? (
        <RetryButtons node={selection.node} />
      ) : (
        <InspectButton onDone={dismiss} />
      )}
    </div>
  );
}

interface ServerProps extends Pick<MenuProps, 'showKnowledge'> {
  readonly id: NodeId;
  readonly onDone: () => void;
}

/** A server's actions, or those that the active tool offers instead. */
function ServerButtons({ id, onDone, showKnowledge }: ServerProps): Markup {
  const { modes } = useWords();
  const actionsOfServer = useAppState(({ tool }) => tool?.actionsOfServer);
  const hidesDetails = useAppState((state) => partsHiddenByLesson(state).includes('details'));
  if (actionsOfServer === undefined)
    return (
      <ServerActionButtons id={id} onDone={onDone}>
        {!hidesDetails && (
          <ActionButton className="knowledge" onPress={() => showKnowledge(id)}>
            {modes.viewpoint(id)}
          </ActionButton>
        )}
      </ServerActionButtons>
    );
  return (
    <>
      {actionsOfServer(id).map(({ label, whyDisabled, perform }) => (
        <button
          key={label}
          type="button"
          className="tool-action"
          // Unlike `disabled`, this lets Tab reach the reason.
          aria-disabled={whyDisabled !== null}
          onClick={() => {
            if (whyDisabled !== null) return;
            perform();
            onDone();
          }}
        >
          {label} {whyDisabled !== null && <small>{whyDisabled}</small>}
        </button>
      ))}
    </>
  );
}

/** A button that shows the selection in the Inspect tab. It is hidden if that tab is already open. */
function InspectButton({ onDone }: { readonly onDone: () => void }): Markup {
  const { raftarium } = useApp();
  const { inspect } = useWords().tabs;
  const isOffered = useAppState(
    (state) => state.tab !== 'inspect' && !partsHiddenByLesson(state).includes('details'),
  );
  function open(): void {
    raftarium.openTemporaryTab('inspect');
    raftarium.setPanelExpanded(true);
    onDone();
  }
  return (
    isOffered && (
      <ActionButton className="wide" shortcut="I" onPress={open}>
        {inspect}
      </ActionButton>
    )
  );
}

/** A dropdown that selects one of a server's links. In a small diagram, the links are too close together to tap. */
function LinkPicker({ id }: { readonly id: NodeId }) {
  const { linkTo } = useFaultWords().menu;
  const { raftarium } = useApp();
  const ids = useNodeIds();
  const ignoresLinks = useAppState(({ tool }) => tool?.ignoresLinks === true);
  if (ignoresLinks || ids.length < 2) return null;

  function selectLinkTo(other: NodeId): void {
    const [from = id, to = other] = ids.filter((end) => end === id || end === other);
    raftarium.select({ kind: 'link', from, to });
  }

  return (
    <MenuSelect
      text={linkTo}
      className="wide link-picker"
      aria-label={linkTo}
      value=""
      onChange={({ target }) => selectLinkTo(target.value)}
    >
      <option value="">{linkTo}</option>
      {ids
        .filter((other) => other !== id)
        .map((other) => (
          <option key={other} value={other} translate="no">
            {other}
          </option>
        ))}
    </MenuSelect>
  );
}

interface LinkProps {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly onDone: () => void;
}

function LinkButtons({ from, to, onDone }: LinkProps) {
  const { names } = useWords().actions;
  const world = useWorldIgnoringTimers();
  const isLive = useIsLive();
  const directionButton = (sender: NodeId, receiver: NodeId) => {
    const action = toggleOneWayCutAction(world, sender, receiver);
    return (
      <CommandButton action={action} onDone={onDone}>
        {names[action.name]} {sender} → {receiver}
      </CommandButton>
    );
  };
  return (
    <>
      <CommandButton
        className="wide"
        shortcut="X"
        action={toggleLinkCutAction(world, from, to)}
        onDone={onDone}
      />
      {!isLive && directionButton(from, to)}
      {!isLive && directionButton(to, from)}
      {!isLive && <LinkLatencyField from={from} to={to} onDone={onDone} />}
    </>
  );
}
