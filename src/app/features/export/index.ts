export { PictureExportForm } from './picture-fields.js';
