import{n as e}from"./rolldown-runtime-XKyaHtl9.js";import{d as t,i as n,t as r}from"./board-H2nnH-fy.js";import{r as i,u as a}from"./poll-DMMj26nu.js";var o=e({nextWeekendDays:()=>l,templates:()=>u});function s(e){return(t,n,r)=>(t.pageOf(n).replace(0,0,e(r)),``)}var c=e=>new Intl.DateTimeFormat(void 0,{dateStyle:`long`}).format(e);function l(e,t){let n=[];for(let r=1;n.length<t;r++){let t=new Date(e.getFullYear(),e.getMonth(),e.getDate()+r,12);t.getDay()%6==0&&n.push(t)}return n}var u=[{id:`meeting`,label:`Meeting notes`,about:`Who came, what you decided, who does what`,kind:`page`,begin:s(e=>`# Meeting, ${c(e)}

**Attendees:** 

## Topics

1. 

## Notes



## To do

- [ ] 
`)},{id:`packing`,label:`Packing list`,about:`A checklist everyone can tick off`,kind:`page`,begin:s(()=>`# Packing list

## Clothes

- [ ] Warm layer
- [ ] Rain jacket
- [ ] Spare socks

## Food

- [ ] Bread
- [ ] Something sweet
- [ ] Water

## Don’t forget

- [ ] Keys
- [ ] Charger
`)},{id:`sprint`,label:`Sprint board`,about:`Five columns, from idea to done`,kind:`board`,begin:(e,i)=>(e.valuesOf(i).transact(e=>{n(e,[`Ideas`,`Next`,`Doing`,`Review`,`Done`]);let[i]=t(e).columns;i!==void 0&&r(e,i.id,`What’s the goal of this sprint?`)}),`Sprint`)},{id:`dates`,label:`Date poll`,about:`The next six weekend days to choose from`,kind:`poll`,begin:(e,t,n)=>{let r=new Intl.DateTimeFormat(void 0,{weekday:`long`,day:`numeric`,month:`long`});return e.valuesOf(t).transact(e=>{i(e,`votes`,l(n,6).map(e=>r.format(e))),a(e,!0)}),`When can you meet?`}}];export{o as n,u as t};