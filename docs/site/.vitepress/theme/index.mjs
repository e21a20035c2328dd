/** The default theme, in the app's colours and fonts. */
import theme from 'vitepress/theme-without-fonts';
import '@fontsource-variable/source-sans-3';
import '@fontsource-variable/source-serif-4';
import './theme.css';

export default theme;
