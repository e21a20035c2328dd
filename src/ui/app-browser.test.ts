import { expect, test } from 'vitest';
import { forgetsAfterAWeek, programAround } from './app-browser.ts';

const iPhone =
  'Mozilla/5.0 (iPhone; CPU iPhone OS 18_4 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko)';
const webView =
  'Mozilla/5.0 (Linux; Android 14; Pixel 8 Build/AP2A; wv) AppleWebKit/537.36 (KHTML, like Gecko) Version/4.0 Chrome/137.0.0.0 Mobile Safari/537.36';
const around = (userAgent: string, rest = {}) =>
  programAround({ userAgent, isInstalled: false, isTelegram: false, ...rest });

test.each([
  ['Instagram', `${iPhone} Mobile/15E148 Instagram 380.0.0.28.104 (iPhone12,8; iOS 18_4)`],
  ['Instagram', `${webView} Instagram 355.1.0.44.103 Android (34/14; 420dpi)`],
  ['Facebook', `${iPhone} Mobile/22B83 [FBAN/FBIOS;FBAV/488.0.0.68.101;IABMV/1]`],
  ['Facebook', `${webView} [FB_IAB/FB4A;FBAV/488.0.0.62.79;IABMV/1;]`],
  ['Messenger', `${iPhone} Mobile/15E148 [FBAN/MessengerForiOS;FBAV/482.2.0.68.110]`],
  ['Messenger', `${webView} [FB_IAB/Orca-Android;FBAV/481.1.0.74.109;]`],
  ['TikTok', `${iPhone} Mobile/15E148 BytedanceWebview/d8a21c6 musical_ly_33.2.1 JsSdk/2.0`],
  ['LinkedIn', `${iPhone} Mobile/15E148 [LinkedInApp]/9.30.1753`],
  ['Snapchat', `${iPhone} Version/17.3.1 Mobile/15E148 Snapchat/12.72.0.39 (like Safari/8617.2.4)`],
  ['WeChat', `${webView} MicroMessenger/8.0.50 NetType/WIFI Language/en`],
  ['LINE', `${iPhone} Mobile/15E148 Safari Line/14.3.2`],
  ['Google', `${iPhone} GSA/334.0.674067880 Mobile/15E148 Safari/604.1`],
  ['unknown', webView],
  ['unknown', `${iPhone} Mobile/15E148`],
])('the in-app browser of %s is detected: %s', (program, userAgent) => {
  expect(around(userAgent)).toBe(program);
});

test('Telegram is recognised by what it adds to the page', () => {
  expect(around(`${iPhone} Version/18.4 Mobile/15E148 Safari/604.1`, { isTelegram: true })).toBe('Telegram');
});

test.each([
  `${iPhone} Version/18.4 Mobile/15E148 Safari/604.1`,
  `${iPhone} CriOS/137.0.7151.34 Mobile/15E148 Safari/604.1`,
  `${iPhone} FxiOS/139.0 Mobile/15E148 Safari/605.1.15`,
  `${iPhone} EdgiOS/137.0 Version/18.0 Mobile/15E148 Safari/604.1`,
  `${iPhone} Version/18.4 Mobile/15E148 DuckDuckGo/7 Safari/605.1.15`,
  'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/137.0.0.0 Mobile Safari/537.36',
  'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) SamsungBrowser/28.0 Chrome/130.0.0.0 Mobile Safari/537.36',
  'Mozilla/5.0 (Linux; Android 14) AppleWebKit/537.36 (KHTML, like Gecko) Version/4.0 Chrome/137.0 Mobile DuckDuckGo/5 Safari/537.36',
  'Mozilla/5.0 (Android 14; Mobile; rv:137.0) Gecko/137.0 Firefox/137.0',
  'Mozilla/5.0 (X11; Linux x86_64; rv:137.0) Gecko/20100101 Firefox/137.0',
  'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.4 Safari/605.1.15',
])('a standalone browser is not taken for an in-app browser: %s', userAgent => {
  expect(around(userAgent)).toBeUndefined();
});

test('an app on the home screen is not taken for an in-app browser, despite the same user agent', () => {
  expect(around(`${iPhone} Mobile/15E148`, { isInstalled: true })).toBeUndefined();
});

test.each([
  [true, `${iPhone} Version/18.4 Mobile/15E148 Safari/604.1`],
  [true, `${iPhone} CriOS/137.0.7151.79 Mobile/15E148 Safari/604.1`],
  [false, webView],
  [false, 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0'],
])('[GUEST26] whether the browser deletes storage after a week is %s: %s', (forgets, userAgent) => {
  expect(forgetsAfterAWeek({ userAgent, isInstalled: false, isTelegram: false })).toBe(forgets);
  expect(forgetsAfterAWeek({ userAgent, isInstalled: true, isTelegram: false })).toBe(false);
});
