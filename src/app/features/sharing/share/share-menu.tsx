import { useWords } from '../../../ui/app-context.js';
import { MenuButton } from '../../../ui/menu.js';
import { ShareForm } from './lazy.js';

/** The Share button with its menu. */
export function ShareMenu() {
  const { title } = useWords().share;
  return (
    <MenuButton className="to-share" label={title} button={title}>
      {(close) => <ShareForm onClose={close} />}
    </MenuButton>
  );
}
