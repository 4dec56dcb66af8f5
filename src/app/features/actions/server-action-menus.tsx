import { useNodeIds, useWords } from '../../ui/app-context.js';
import { MenuButton } from '../../ui/menu.js';
import { useFaultWords } from '../faults/words.js';
import { ServerActionButtons } from './server-action-buttons.js';
import './selection-menu.css';

/** A menu for each server, for a window that does not show the cluster. */
export function ServerActionMenus() {
  const words = useFaultWords().menu;
  const { nodes } = useWords().stage;
  return (
    <div className="server-menus" role="group" aria-label={nodes}>
      {useNodeIds().map((id) => (
        <MenuButton key={id} label={words.of(id)} button={id}>
          {(close) => (
            <div className="selection-actions">
              <ServerActionButtons id={id} onDone={close} />
            </div>
          )}
        </MenuButton>
      ))}
    </div>
  );
}
